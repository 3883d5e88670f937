theme: plain
