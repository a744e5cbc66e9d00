//! Python bindings for the testbed, which runs simulated MAAS and Palette servers.

use std::sync::{Arc, OnceLock};
use std::sync::{Mutex, PoisonError};

use jiff::Timestamp;
use pyo3::{
    prelude::*,
    types::{IntoPyDict, PyDateTime, PyDict, PyTuple},
};
use sdk_transport::{
    Clock, Error,
    input::{self, Quoting},
};
use sdk_transport::{SIMULATED_CLOCK, simulated_clock};
use serde::Deserialize;
use testbed::{Fault, SimClock};

use crate::test_isolation;
use crate::{
    arguments::from_python,
    call::{PreparedCall, ProgressChannel, ready_coroutine},
    data::{extract_duration, extract_string, to_datetime, to_python, type_name},
    error::to_py_err,
    runtime::{ProcessLocal, runtime},
};

/// The valid field names of a fault. They are checked here because serde ignores unknown fields in this type.
const FAULT_FIELDS: [&str; 16] = [
    "method",
    "path",
    "kind",
    "op",
    "skip",
    "count",
    "probability",
    "deed_done",
    "ms",
    "status",
    "retry_after",
    "body",
    "bytes",
    "value",
    "trouble",
    "seconds",
];

/// Options for starting a testbed.
#[derive(Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Start {
    speed: f64,
    virtual_time: bool,
    seed: u64,
    paused: bool,
    port: u16,
    tls: bool,
    healthy: bool,
    strict: Option<bool>,
    machines: usize,
    maas_version: Option<String>,
}

impl Default for Start {
    fn default() -> Self {
        Self {
            speed: 1.0,
            virtual_time: false,
            seed: 0,
            paused: false,
            port: 0,
            tls: false,
            healthy: false,
            strict: None,
            machines: 0,
            maas_version: None,
        }
    }
}

/// Starts the simulated servers on loopback. See `palette_maas.testbed.start()` for the arguments.
#[pyfunction]
#[pyo3(signature = (**options))]
fn start(py: Python<'_>, options: Option<&Bound<'_, PyDict>>) -> PyResult<Testbed> {
    let empty = PyDict::new(py);
    let options = options.unwrap_or(&empty);
    let start_time = match options.get_item("start_time")? {
        Some(time) => {
            options.del_item("start_time")?;
            (!time.is_none())
                .then(|| parse_start_time(&time))
                .transpose()?
        }
        None => None,
    };
    let start: Start = from_python("", options, Quoting::Never)?;

    let mut builder = testbed::Testbed::builder()
        .speed(start.speed)
        .virtual_time(start.virtual_time)
        .seed(start.seed)
        .paused(start.paused)
        .port(start.port)
        .healthy(start.healthy)
        .machines(start.machines);
    if let Some(time) = start_time {
        builder = builder.start_time(time);
    }
    if let Some(version) = start.maas_version {
        builder = builder.maas_version(version);
    }
    if let Some(strict) = start.strict {
        builder = builder.strict(strict);
    }
    if start.tls {
        builder = builder.tls();
    }

    let runtime = runtime()?;
    let running = py
        .detach(|| runtime.block_on(builder.start()))
        .map_err(|error| to_py_err(&Error::invalid_input(error.to_string())))?;
    test_isolation::add_simulator(&running.palette_url());
    Ok(Testbed {
        running: ProcessLocal::new("testbed", running),
        clock_file: Arc::default(),
    })
}

fn parse_start_time(time: &Bound<'_, PyAny>) -> PyResult<Timestamp> {
    let Ok(time) = time.cast::<PyDateTime>() else {
        return Err(to_py_err(&Error::invalid_input(format!(
            "`start_time`: expected a datetime with a time zone, not {}",
            type_name(time)
        ))));
    };
    let text: String = time.call_method0("isoformat")?.extract()?;
    text.parse().map_err(|_| {
        to_py_err(&Error::invalid_input(format!(
            "`start_time` must have a time zone, but is {text}"
        )))
    })
}

/// Converts a simulator error, such as an unknown hostname, to an invalid input error.
fn region_error(error: testbed::maas::RegionError) -> PyErr {
    to_py_err(&Error::invalid_input(error.message))
}

/// Simulated MAAS and Palette servers for tests, running on loopback.
///
/// Create a testbed with `testbed.start()`. Leaving the `with` block stops it. Pass its `clock` to your clients, so
/// that a deployment takes seconds. You can inject faults, inspect the request history and check for leftover
/// resources.
///
/// ```python
/// from palette_maas import maas, testbed
///
/// with testbed.start(virtual_time=True, healthy=True) as bed:
///     client = maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock)
///     machine = client.machines.allocate()
///     print(bed.leftovers())  # Lists the allocated machine.
///     client.machine(machine).release(wait=True)
///     assert bed.leftovers() == []
/// ```
#[pyclass(frozen, weakref, module = "palette_maas.testbed")]
pub(crate) struct Testbed {
    clock_file: ClockFile,
    running: ProcessLocal<testbed::Testbed>,
}

/// The file through which other processes follow the clock. It is set before a fork.
type ClockFile = Arc<OnceLock<String>>;

impl Testbed {
    fn with_running<T>(&self, action: impl FnOnce(&testbed::Testbed) -> T) -> PyResult<T> {
        match &*self.running.lock().map_err(|error| to_py_err(&error))? {
            Some(running) => Ok(action(running)),
            None => Err(to_py_err(
                &Error::invalid_input("the testbed is stopped").with_hint("start a new testbed"),
            )),
        }
    }

    fn prepare_stop(&self) -> PreparedCall {
        let running = self.running.take();
        PreparedCall::new::<(), _>(ProgressChannel::default(), async move {
            if let Some(running) = running {
                running.stop().await;
            }
            Ok(())
        })
    }
}

#[pymethods]
impl Testbed {
    /// The URL of the simulated MAAS region.
    #[getter]
    fn maas_url(&self) -> PyResult<String> {
        self.with_running(testbed::Testbed::maas_url)
    }

    /// The MAAS API key of the `admin` user.
    #[getter]
    fn maas_api_key(&self) -> PyResult<String> {
        self.with_running(|running| running.maas_api_key().to_owned())
    }

    /// The MAAS API key of `user1`, a non-admin user.
    #[getter]
    fn maas_user_api_key(&self) -> PyResult<String> {
        self.with_running(|running| running.maas_user_api_key().to_owned())
    }

    /// The URL of the simulated Palette API.
    #[getter]
    fn palette_url(&self) -> PyResult<String> {
        self.with_running(testbed::Testbed::palette_url)
    }

    /// The Palette API key, which is sent in the `ApiKey` header.
    #[getter]
    fn palette_api_key(&self) -> PyResult<String> {
        self.with_running(testbed::Testbed::palette_api_key)
    }

    /// The simulated Palette users, one per role. Each has a `role`, `email`, `password` and `api_key`.
    #[getter]
    fn palette_users<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &self.with_running(testbed::Testbed::palette_users)?)
    }

    /// The UID of the simulated Palette project, `Default`.
    #[getter]
    fn palette_project_uid(&self) -> PyResult<String> {
        self.with_running(testbed::Testbed::palette_project_uid)
    }

    /// The UID of the simulated private cloud gateway.
    #[getter]
    fn palette_gateway_uid(&self) -> PyResult<String> {
        self.with_running(testbed::Testbed::palette_gateway_uid)
    }

    /// Returns the environment variables that point other processes to these servers and their simulated clock.
    fn _environment<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        let variables = self.with_running(testbed::Testbed::environment)?;
        let variables =
            variables.map_err(|error| to_py_err(&Error::invalid_input(error.to_string())))?;
        if let Some((_, file)) = variables.iter().find(|(name, _)| *name == SIMULATED_CLOCK) {
            self.clock_file.get_or_init(|| file.clone());
        }
        variables.into_py_dict(py)
    }

    /// The testbed's CA certificate in PEM format, if the testbed serves HTTPS.
    #[getter]
    fn ca_pem(&self) -> PyResult<Option<String>> {
        self.with_running(|running| running.ca_pem().map(str::to_owned))
    }

    /// The simulated clock. Pass it to your clients so that they wait in simulated time.
    #[getter]
    fn clock(&self) -> PyResult<TestbedClock> {
        self.with_running(|running| {
            TestbedClock::new(running.clock(), Arc::clone(&self.clock_file))
        })
    }

    /// Injects a fault into future requests that match `method` and `path`, and returns the fault's ID.
    ///
    /// In `path`, `*` matches any characters: `/v1/spectroclusters/*`. `kind` selects the fault:
    ///
    /// - `refuse`, `reset_after_headers`, `garbage` and `rate_limit` take no further arguments.
    /// - `delay` takes `ms`.
    /// - `status` takes `status`, `retry_after` and `body`.
    /// - `cut` takes `bytes`.
    /// - `content_type` takes `value`.
    /// - `trouble` takes `trouble` and `seconds`. It causes a Palette failure in the cluster or gateway that the
    ///   request names or creates. For example, `POST /v1/spectroclusters/maas` affects the next new cluster, and
    ///   `DELETE /v1/spectroclusters/*` affects the next deleted cluster.
    ///
    /// `op`, `skip`, `count` and `probability` limit which requests are affected. With `deed_done`, the server
    /// processes the request even though the response is lost or replaced.
    #[pyo3(signature = (**fault))]
    fn inject_fault(&self, py: Python<'_>, fault: Option<&Bound<'_, PyDict>>) -> PyResult<u64> {
        let empty = PyDict::new(py);
        let fault = fault.unwrap_or(&empty);
        for name in fault.keys() {
            let name = extract_string("fault", &name)?;
            if !FAULT_FIELDS.contains(&name.as_str()) {
                return Err(to_py_err(&input::unknown(&name, &FAULT_FIELDS)));
            }
        }
        let fault: Fault = from_python("", fault, Quoting::Never)?;
        self.with_running(|running| running.faults().inject(fault))
    }

    /// Removes all injected faults.
    fn clear_faults(&self) -> PyResult<()> {
        self.with_running(|running| running.faults().clear())
    }

    /// Returns the requests that the servers received, oldest first, with credentials removed.
    ///
    /// Each entry has `method`, `path`, `query`, `headers`, `body`, `status`, `fault`, `power_cut` and the arrival
    /// times. `power_cut` is the hostname of the running machine that the request powered off without a shutdown.
    fn history<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(
            py,
            &self.with_running(|running| running.history().requests())?,
        )
    }

    /// Makes the machine's next deployment fail with the given reason.
    fn fail_next_deploy(
        &self,
        hostname: &Bound<'_, PyAny>,
        reason: &Bound<'_, PyAny>,
    ) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let reason = extract_string("reason", reason)?;
        self.with_running(|running| running.region().fail_next_deploy(&hostname, &reason))
    }

    /// Makes a MAAS testing script fail on the machine, with `output` as the end of its output.
    ///
    /// The script fails `times` times, or until you call `pass_tests()`.
    #[pyo3(signature = (hostname, script, output=None, *, times=None))]
    fn fail_test(
        &self,
        hostname: &Bound<'_, PyAny>,
        script: &Bound<'_, PyAny>,
        output: Option<&Bound<'_, PyAny>>,
        times: Option<u32>,
    ) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let script = extract_string("script", script)?;
        let output = output
            .map(|given| extract_string("output", given))
            .transpose()?;
        let output = output.unwrap_or_default();
        self.with_running(|running| {
            running
                .region()
                .fail_test(&hostname, &script, &output, times);
        })
    }

    /// Makes all testing scripts pass again on the machine.
    fn pass_tests(&self, hostname: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        self.with_running(|running| running.region().pass_tests(&hostname))
    }

    /// Sets the duration of the machine's future deployments, in simulated seconds or as a timedelta.
    fn slow_deploy(&self, hostname: &Bound<'_, PyAny>, lasts: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let lasts = extract_duration("lasts", lasts)?;
        self.with_running(|running| running.region().slow_deploy(&hostname, lasts))
    }

    /// Sets how long the machine takes to boot after each power-on, in simulated seconds or as a timedelta.
    fn slow_start(&self, hostname: &Bound<'_, PyAny>, lasts: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let lasts = extract_duration("lasts", lasts)?;
        self.with_running(|running| running.region().slow_start(&hostname, lasts))
    }

    /// Shuts the machine down from its operating system, as `ssh … poweroff` would.
    fn shut_down(&self, hostname: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let outcome = self.with_running(|running| running.region().shut_down(&hostname))?;
        outcome.map_err(region_error)
    }

    /// Makes Palette offer a gateway upgrade, as it does after a new Palette release.
    fn offer_gateway_upgrade(&self) -> PyResult<()> {
        self.with_running(|running| running.palette().offer_gateway_upgrade())
    }

    /// Returns the machine's physical disks, including disks deleted from MAAS, and whether their data survived.
    ///
    /// Each disk has a `name`, `serial` and `size`. `known` is true if MAAS has a record of the disk, and `survived` is
    /// true if its data is intact. Otherwise, `wiped_by` and `wiped_at_ms` give the cause and the time.
    ///
    /// Deploying to disk clears every disk that MAAS knows. Erasing on release clears every physical disk.
    fn disks<'py>(
        &self,
        py: Python<'py>,
        hostname: &Bound<'_, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let hostname = extract_string("hostname", hostname)?;
        let disks = self.with_running(|running| running.region().disks(&hostname))?;
        to_python(py, &disks.map_err(region_error)?)
    }

    /// Writes new data to all of the machine's disks. `disks()` then reports whether this data survives.
    fn fill_disks(&self, hostname: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let disks = self.with_running(|running| running.region().fill_disks(&hostname))?;
        disks.map(drop).map_err(region_error)
    }

    /// Sets the machine's serial number. Each of its disks gets one too: `serial`, a dash and the disk's name.
    fn set_serial(&self, hostname: &Bound<'_, PyAny>, serial: &Bound<'_, PyAny>) -> PyResult<()> {
        let hostname = extract_string("hostname", hostname)?;
        let serial = extract_string("serial", serial)?;
        let disks = self.with_running(|running| running.region().set_serial(&hostname, &serial))?;
        disks.map(drop).map_err(region_error)
    }

    /// Lists the resources that were created or allocated since the start and have not been cleaned up.
    fn leftovers<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &self.with_running(testbed::Testbed::leftovers)?)
    }

    /// Resets the simulator to its initial state.
    fn reset(&self) -> PyResult<()> {
        self.with_running(testbed::Testbed::reset)
    }

    /// Stops the servers. Has no effect if they are already stopped.
    fn stop(&self, py: Python<'_>) -> PyResult<()> {
        self.prepare_stop().run_blocking(py).map(drop)
    }

    /// Raises `AttributeError` with a suggestion, such as `fail_next_deploy` for `fail_deployment`.
    fn __getattr__(slf: &Bound<'_, Self>, name: &str) -> PyResult<Py<PyAny>> {
        let near = slf.py().import("palette_maas._near")?;
        let known = slf.get_type().dir()?;
        let error = near.call_method1("no_attribute", ("'Testbed' object", name, known))?;
        Err(PyErr::from_value(error))
    }

    fn __enter__(slf: Py<Self>) -> Py<Self> {
        slf
    }

    #[pyo3(signature = (*_error))]
    fn __exit__(&self, py: Python<'_>, _error: &Bound<'_, PyTuple>) -> PyResult<()> {
        self.stop(py)
    }

    fn __aenter__(slf: Py<Self>, py: Python<'_>) -> PyResult<Py<PyAny>> {
        ready_coroutine(py, slf.into_any())
    }

    #[pyo3(signature = (*_error))]
    fn __aexit__(&self, py: Python<'_>, _error: &Bound<'_, PyTuple>) -> PyResult<Py<PyAny>> {
        self.prepare_stop().into_coroutine(py)
    }

    fn __repr__(&self) -> String {
        self.with_running(testbed::Testbed::palette_url)
            .map_or_else(
                |_| "Testbed(stopped)".to_owned(),
                |url| format!("Testbed('{url}')"),
            )
    }
}

/// The simulated clock.
#[pyclass(frozen, name = "Clock", module = "palette_maas.testbed")]
pub(crate) struct TestbedClock {
    simulated: SimClock,
    for_clients: Clock,
}

impl TestbedClock {
    fn new(simulated: SimClock, file: ClockFile) -> Self {
        let now = simulated.clone();
        let sleep = simulated.clone();
        let mut clock = Clock::new(move || now.now(), move |duration| sleep.sleep(duration));
        if simulated.is_virtual() {
            let held = simulated.clone();
            clock = clock.in_virtual_time(move || held.hold());
        }

        // If the simulator has stopped, the child's requests fail whatever its clock says.
        let for_clients =
            clock.reopened_after_fork(move || open_shared_clock(&file).unwrap_or_default());
        Self {
            simulated,
            for_clients,
        }
    }

    /// Returns the simulated clock in the form that clients use for waiting.
    pub(crate) fn client_clock(&self) -> Clock {
        self.for_clients.clone()
    }
}

fn open_shared_clock(file: &ClockFile) -> Option<Clock> {
    simulated_clock(&"http://127.0.0.1".parse().ok()?, |_| file.get().cloned()).ok()?
}

#[pymethods]
impl TestbedClock {
    /// Returns the current simulated time, in UTC.
    fn now<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_datetime(py, self.for_clients.now())
    }

    /// Advances the clock by `duration` (seconds or a timedelta), and runs all events that become due.
    fn advance(&self, py: Python<'_>, duration: &Bound<'_, PyAny>) -> PyResult<()> {
        let clock = self.simulated.clone();
        let duration = extract_duration("duration", duration)?;
        let advance = PreparedCall::new::<(), _>(ProgressChannel::default(), async move {
            clock.advance(duration).await;
            Ok(())
        });
        advance.run_blocking(py).map(drop)
    }

    /// Pauses the clock. While it is paused, only `advance()` moves it.
    fn pause(&self) {
        self.simulated.pause();
    }

    /// Resumes the simulated clock after a pause.
    fn resume(&self) {
        self.simulated.resume();
    }

    /// Simulated seconds per real second.
    #[getter]
    fn speed(&self) -> f64 {
        self.simulated.speed()
    }

    fn __repr__(&self) -> String {
        if self.simulated.is_virtual() {
            return format!("Clock({}, virtual_time=True)", self.simulated.now());
        }
        format!(
            "Clock({}, speed={})",
            self.simulated.now(),
            self.simulated.speed()
        )
    }
}

static ENVIRONMENT_CLOCK: Mutex<Option<Clock>> = Mutex::new(None);

/// Sets the clock for clients created with `from_env()`. Pass `None` to use real time.
#[pyfunction]
#[pyo3(signature = (clock, block = 0))]
fn set_environment_clock(clock: Option<&Bound<'_, TestbedClock>>, block: u64) {
    test_isolation::set_active_block(block);
    let clock = clock.map(|clock| clock.get().client_clock());
    *ENVIRONMENT_CLOCK
        .lock()
        .unwrap_or_else(PoisonError::into_inner) = clock;
}

/// Returns the clock for clients created with `from_env()`, if one is set.
pub(crate) fn environment_clock() -> Option<Clock> {
    let clock = ENVIRONMENT_CLOCK
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    clock.clone()
}

/// Adds the classes and functions to the Python module.
pub(crate) fn register(module: &Bound<'_, PyModule>) -> PyResult<()> {
    module.add_class::<Testbed>()?;
    module.add("TestbedClock", module.py().get_type::<TestbedClock>())?;
    module.add_function(wrap_pyfunction!(set_environment_clock, module)?)?;
    module.add_function(wrap_pyfunction!(start, module)?)
}
