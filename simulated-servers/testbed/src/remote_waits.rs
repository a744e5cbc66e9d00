//! The socket through which clients in other processes take part in virtual time.
//!
//! A process keeps one connection, so its waits end when it exits or is killed. It sends messages of two big-endian
//! 64-bit integers: the ID of a wait, and its deadline in microseconds since the epoch. A deadline in the past means
//! that the client is working, and [`END`] ends the wait. The simulator sends one byte whenever the clock reaches a
//! deadline. The other side is `sdk_transport::simulated_clock`.

use std::collections::{BTreeSet, HashMap};
use std::io;
use std::time::Duration;

use bytes::{Buf, BytesMut};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use crate::SimClock;

/// Stands in the place of the deadline when a wait ends.
const END: i64 = i64::MAX;
const MESSAGE_BYTES: usize = 16;

/// Accepts connections. Dropping the future closes them.
pub(crate) async fn serve(listener: TcpListener, clock: SimClock) {
    let mut connections = JoinSet::new();
    loop {
        match listener.accept().await {
            Ok((stream, _)) => drop(connections.spawn(serve_process(stream, clock.clone()))),
            // The process may be out of file descriptors, so wait for other connections to finish.
            Err(_) => tokio::time::sleep(Duration::from_millis(10)).await,
        }
        while connections.try_join_next().is_some() {}
    }
}

async fn serve_process(mut stream: TcpStream, clock: SimClock) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let mut received = BytesMut::new();
    let mut waits = HashMap::new();
    let mut unannounced = BTreeSet::new();

    loop {
        let next_deadline = unannounced.first().map(|&(deadline, _)| deadline);
        let is_due = async {
            match next_deadline {
                Some(deadline) => clock.timer_at_micros(deadline).await,
                None => std::future::pending().await,
            }
        };
        received.reserve(64 * MESSAGE_BYTES);
        tokio::select! {
            length = stream.read_buf(&mut received) => {
                if length? == 0 {
                    return Ok(());
                }
            }
            () = is_due => {
                unannounced.pop_first();
                stream.write_u8(0).await?;
            }
        }

        while received.len() >= MESSAGE_BYTES {
            let id = received.get_u64();
            let deadline = received.get_i64();
            if deadline == END {
                if let Some((deadline, _registration)) = waits.remove(&id) {
                    unannounced.remove(&(deadline, id));
                }
                continue;
            }

            if deadline > clock.now_micros() {
                unannounced.insert((deadline, id));
            }
            waits.insert(id, (deadline, clock.register_client(deadline)));
        }
    }
}
