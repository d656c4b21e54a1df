//! Changes that the editor has yet to apply. On a busy machine Yew puts off its messages, and a
//! reload would lose the last keystrokes with them.

use std::cell::RefCell;
use std::collections::VecDeque;

use faultline_saved_work::edits::Editor;

pub type Change = Box<dyn FnOnce(&mut Editor)>;

thread_local! {
    static QUEUE: RefCell<VecDeque<Change>> = RefCell::default();
}

pub fn push(change: Change) {
    QUEUE.with_borrow_mut(|queue| queue.push_back(change));
}

pub fn pop() -> Option<Change> {
    QUEUE.with_borrow_mut(VecDeque::pop_front)
}

pub fn take() -> VecDeque<Change> {
    QUEUE.take()
}
