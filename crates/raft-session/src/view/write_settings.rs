//! The settings that the stage's *Write* adds to the scenario (`www/run/scenario/direct-write.ts`). The user has not chosen them, so pictures
//! do not mark them.

use super::frame::MarkKind;
use super::source::View;
use super::timeline::Mark;
use raft_scenario::{Command, Setting, Settings, Storage};
use raft_trace::WorldTime;

impl View<'_> {
    /// Whether this marks a setting that came with a write, or that a load has set back to its default.
    pub(super) fn marks_write_setting(&self, mark: &Mark) -> bool {
        if mark.kind != MarkKind::Setting {
            return false;
        }
        let Some(setting) = self.setting_changed_by(mark.seq) else {
            return false;
        };
        if !self.has_command_at(mark.at, |command| matches!(command, Command::Load { .. })) {
            return self.came_with_write(setting, mark.at);
        }
        let mut changes = self.setting_changes.iter();
        let previous = changes.rfind(|old| old.seq < mark.seq && old.setting.word() == setting.word());
        previous.is_some_and(|old| self.came_with_write(old.setting, old.at))
            && Settings::new(1).has(&setting)
    }

    fn came_with_write(&self, setting: Setting, at: WorldTime) -> bool {
        matches!(
            setting,
            Setting::Storage(Storage::WriteFirst) | Setting::ClientRetry(None) | Setting::ClientWindow(100)
        ) && self.has_command_at(at, |command| matches!(command, Command::Client { .. }))
    }

    fn has_command_at(&self, at: WorldTime, is_wanted: fn(&Command) -> bool) -> bool {
        let script = &self.scenario.script;
        let later = &script[script.partition_point(|timed| timed.at < at)..];
        later
            .iter()
            .take_while(|timed| timed.at == at)
            .any(|timed| is_wanted(&timed.command))
    }
}
