//! Sorting in O(n log n) comparisons. RustPython's own takes quadratic time.
//!
//! Rust's sorts cannot be used, because a comparison may raise an exception, and may be
//! inconsistent, as it is for sets or NaN. This is a natural merge sort, which treats lists shorter
//! than [`INSERTION_SORT_LIMIT`] as CPython does.

use std::mem;

use rustpython_vm::builtins::{PyList, PyListRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::types::PyComparisonOp;
use rustpython_vm::{Py, PyObjectRef, PyResult, VirtualMachine};

use crate::meter;
use crate::vm::patch::wrap_method;

/// Fewer items than this are sorted by insertion.
const INSERTION_SORT_LIMIT: usize = 64;
/// The wall clock is checked before a merge of at least this many items. Comparing numbers costs no
/// steps, so a long sort would otherwise never notice the time limit.
const TIMED_MERGE_ITEMS: usize = 4096;

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    wrap_method(vm.ctx.types.list_type, "sort", vm, |_, mut args, vm| {
        let options = Options::take(&mut args, vm)?;
        let list: PyListRef = args.bind(vm)?;
        sort_list(&list, &options, vm).map(|()| vm.ctx.none())
    });
    let sorted = |mut args: FuncArgs, vm: &VirtualMachine| -> PyResult<PyListRef> {
        let options = Options::take(&mut args, vm)?;
        let items: PyObjectRef = args.bind(vm)?;
        let list = vm.ctx.new_list(items.try_to_value(vm)?);
        sort_list(&list, &options, vm).map(|()| list)
    };
    let sorted = vm.new_function("sorted", sorted);
    vm.builtins.set_attr("sorted", sorted, vm)
}

struct Options {
    key: Option<PyObjectRef>,
    is_reversed: bool,
}

impl Options {
    fn take(args: &mut FuncArgs, vm: &VirtualMachine) -> PyResult<Self> {
        let reverse = args.take_keyword("reverse");
        Ok(Self {
            key: args.take_keyword("key").filter(|key| !vm.is_none(key)),
            is_reversed: reverse.map_or(Ok(false), |reverse| reverse.try_to_bool(vm))?,
        })
    }
}

fn sort_list(list: &Py<PyList>, options: &Options, vm: &VirtualMachine) -> PyResult<()> {
    // The list is empty meanwhile, so a key function cannot disturb the sort.
    let items = mem::take(&mut *list.borrow_vec_mut());
    let (items, result) = match order(&items, options, vm) {
        Ok(order) => (order.iter().map(|at| items[*at].clone()).collect(), Ok(())),
        Err(error) => (items, Err(error)),
    };
    let added = mem::replace(&mut *list.borrow_vec_mut(), items);
    match result {
        Ok(()) if !added.is_empty() => Err(vm.new_value_error("list modified during sort")),
        result => result,
    }
}

/// The items' indices, in sorted order.
fn order(items: &[PyObjectRef], options: &Options, vm: &VirtualMachine) -> PyResult<Vec<usize>> {
    let computed: Vec<_>;
    let keys = match &options.key {
        Some(key) => {
            let keys = items.iter().map(|item| key.call((item.clone(),), vm));
            computed = keys.collect::<PyResult<_>>()?;
            &computed
        }
        None => items,
    };
    let mut order: Vec<_> = (0..items.len()).collect();
    // Reversing twice keeps equal items in their order.
    if options.is_reversed {
        order.reverse();
    }
    Sort { keys, vm }.sort(&mut order)?;
    if options.is_reversed {
        order.reverse();
    }
    Ok(order)
}

/// Sorts indices by their keys.
struct Sort<'a> {
    keys: &'a [PyObjectRef],
    vm: &'a VirtualMachine,
}

impl Sort<'_> {
    fn is_less(&self, a: usize, b: usize) -> PyResult<bool> {
        self.keys[a].rich_compare_bool(&self.keys[b], PyComparisonOp::Lt, self.vm)
    }

    fn sort(&self, order: &mut [usize]) -> PyResult<()> {
        let sorted = self.first_run(order)?;
        self.sort_after_prefix(order, sorted)
    }

    /// Makes the ascending or strictly descending run at the start ascend, and returns its length.
    fn first_run(&self, order: &mut [usize]) -> PyResult<usize> {
        let [first, second, ..] = *order else {
            return Ok(order.len());
        };
        let descends = self.is_less(second, first)?;
        let mut end = 2;
        while end < order.len() && self.is_less(order[end], order[end - 1])? == descends {
            end += 1;
        }
        if descends {
            order[..end].reverse();
        }
        Ok(end)
    }

    /// Sorts indices of which the first `sorted` are in order already.
    fn sort_after_prefix(&self, order: &mut [usize], sorted: usize) -> PyResult<()> {
        if sorted == order.len() {
            return Ok(());
        }
        if order.len() < INSERTION_SORT_LIMIT {
            for next in sorted..order.len() {
                let insertion_point = self.insertion_point(order[next], &order[..next])?;
                order[insertion_point..=next].rotate_right(1);
            }
            return Ok(());
        }
        let middle = sorted.max(order.len() / 2);
        let (left, right) = order.split_at_mut(middle);
        self.sort_after_prefix(left, sorted)?;
        self.sort(right)?;
        self.merge(order, middle)
    }

    /// Where an item belongs in a sorted run: after all that are equal to it.
    fn insertion_point(&self, item: usize, run: &[usize]) -> PyResult<usize> {
        let (mut low, mut high) = (0, run.len());
        while low < high {
            let middle = low.midpoint(high);
            if self.is_less(item, run[middle])? {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        Ok(low)
    }

    /// Merges the sorted runs before and after `middle`.
    fn merge(&self, order: &mut [usize], middle: usize) -> PyResult<()> {
        if order.len() >= TIMED_MERGE_ITEMS {
            meter::check_time(self.vm)?;
        }
        let mut to = self.insertion_point(order[middle], &order[..middle])?;
        let mut right = middle;
        let left = Vec::from(&order[to..middle]);
        for item in left {
            while right < order.len() && self.is_less(order[right], item)? {
                order[to] = order[right];
                to += 1;
                right += 1;
            }
            order[to] = item;
            to += 1;
        }
        Ok(())
    }
}
