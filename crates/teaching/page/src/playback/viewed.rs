//! A session with a cache of its panes' views at the cursor.

use std::cell::RefCell;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use faultline_session::Session;
use faultline_view::{Label, View};

use crate::stage::ring::MovedKey;

/// A session that caches its panes' views until it may have changed. The stage and the panels show
/// the same moment, so they can share them.
pub struct CachedSession {
    session: Session,
    /// The cached views, with their panes.
    views: RefCell<Vec<(usize, Rc<View>)>>,
    moved_key: RefCell<Option<MovedKey>>,
}

impl CachedSession {
    pub fn new(session: Session) -> Self {
        Self {
            session,
            views: RefCell::default(),
            moved_key: RefCell::default(),
        }
    }

    /// The session, for a change that affects no view.
    pub fn without_invalidating(&mut self) -> &mut Session {
        &mut self.session
    }

    pub fn show_key(&mut self, name: Option<Label>) {
        *self.moved_key.get_mut() = name.map(|name| MovedKey::new(name, &self.session));
        self.views.get_mut().clear();
    }

    fn with_moved_key(&self, mut view: View) -> View {
        let mut moved_key = self.moved_key.borrow_mut();
        moved_key.take_if(|key| key.has_lapsed(&self.session));
        if let Some(key) = &*moved_key
            && let Some(mechanism) = view.mechanism.with_key(&key.name)
        {
            view.mechanism = mechanism;
        }
        view
    }

    /// A pane's view at the cursor.
    pub fn cached_view(&self, pane: usize) -> Rc<View> {
        let mut views = self.views.borrow_mut();
        if let Some((_, view)) = views.iter().find(|(of, _)| *of == pane) {
            return Rc::clone(view);
        }
        let view = Rc::new(self.with_moved_key(self.session.view(pane)));
        views.push((pane, Rc::clone(&view)));
        view
    }
}

impl Deref for CachedSession {
    type Target = Session;

    fn deref(&self) -> &Session {
        &self.session
    }
}

impl DerefMut for CachedSession {
    fn deref_mut(&mut self) -> &mut Session {
        self.views.get_mut().clear();
        &mut self.session
    }
}
