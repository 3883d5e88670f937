PATH = "content"
TIMEZONE = "UTC"
THEME_TEMPLATES_OVERRIDES = ["templates"]
