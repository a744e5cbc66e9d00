//! Calls the user's Python code, which a daemon thread may still be running when the interpreter exits.
//!
//! Before Python 3.14, the interpreter then ends that thread with `pthread_exit`. Unwinding through Rust frames would
//! abort the process, so the thread is parked instead, as newer versions and pyo3 do.

use pyo3::ffi::{self, PyObject};
use pyo3::prelude::*;
use pyo3::types::{PyDict, PyTuple};

type Call = unsafe extern "C" fn(*mut PyObject, *mut PyObject, *mut PyObject) -> *mut PyObject;
type UnwindingCall =
    unsafe extern "C-unwind" fn(*mut PyObject, *mut PyObject, *mut PyObject) -> *mut PyObject;

struct ParkOnUnwind;

impl Drop for ParkOnUnwind {
    fn drop(&mut self) {
        loop {
            std::thread::park();
        }
    }
}

#[allow(
    unsafe_code,
    reason = "pyo3 declares `PyObject_Call` as a function that cannot unwind"
)]
pub(crate) fn call<'py>(
    function: &Bound<'py, PyAny>,
    arguments: impl IntoPyObject<'py, Target = PyTuple, Output = Bound<'py, PyTuple>, Error = PyErr>,
    keywords: Option<&Bound<'py, PyDict>>,
) -> PyResult<Bound<'py, PyAny>> {
    let py = function.py();
    let arguments = arguments.into_pyobject(py)?;
    let keywords = keywords.map_or(std::ptr::null_mut(), Bound::as_ptr);
    // SAFETY: The two ABIs differ only in whether the function may unwind.
    let call = unsafe { std::mem::transmute::<Call, UnwindingCall>(ffi::PyObject_Call) };
    // Without this, the optimizer would recognize the function, and drop the guard's landing pad.
    let call = std::hint::black_box(call);

    let guard = ParkOnUnwind;
    // SAFETY: The thread is attached, the three objects are alive, and `keywords` may be null.
    let result = unsafe { call(function.as_ptr(), arguments.as_ptr(), keywords) };
    std::mem::forget(guard);
    // SAFETY: `PyObject_Call` returns a new reference, or null with an exception set.
    unsafe { Bound::from_owned_ptr_or_err(py, result) }
}
