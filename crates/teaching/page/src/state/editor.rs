//! The state of the code editor: whether it is open, and at which step it was last opened or run.

#[derive(Debug, Default)]
pub(crate) struct EditorState {
    /// The step at which the reader opened the coding workspace, if it is not a coding step.
    expanded_at: Option<usize>,
    /// The step at which the reader last pressed Run.
    ran_at: Option<usize>,
    /// The step at which the last press of Run ended a comparison.
    comparison_ended_at: Option<usize>,
    protocol: ProtocolEditor,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum ProtocolEditor {
    #[default]
    NeverOpened,
    Open,
    /// The editor is hidden but stays on the page, so that it keeps its text and undo history.
    Closed,
}

impl EditorState {
    pub fn is_expanded_at(&self, step: usize) -> bool {
        self.expanded_at == Some(step)
    }

    pub fn expand_at(&mut self, step: usize) {
        self.expanded_at = Some(step);
    }

    pub fn collapse(&mut self) {
        self.expanded_at = None;
        self.ran_at = None;
    }

    pub fn has_run_at(&self, step: usize) -> bool {
        self.ran_at == Some(step)
    }

    pub fn note_run_at(&mut self, step: usize) {
        self.ran_at = Some(step);
    }

    pub fn has_ended_comparison_at(&self, step: usize) -> bool {
        self.comparison_ended_at == Some(step)
    }

    pub fn set_comparison_ended_at(&mut self, step: Option<usize>) {
        self.comparison_ended_at = step;
    }

    pub fn is_protocol_open(&self) -> bool {
        self.protocol == ProtocolEditor::Open
    }

    pub fn has_opened_protocol(&self) -> bool {
        self.protocol != ProtocolEditor::NeverOpened
    }

    pub fn open_protocol(&mut self) {
        self.protocol = ProtocolEditor::Open;
    }

    pub fn close_protocol(&mut self) {
        self.protocol = ProtocolEditor::Closed;
    }
}
