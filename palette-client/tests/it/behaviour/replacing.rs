//! A call that replaces a whole object says so when a value is missing.

use palette_client::{CALLS, ErrorKind, replacing};
use sdk_transport::definition::{CallArgs, invoke};

use super::start_testbed;

#[tokio::test(start_paused = true)]
async fn every_replacing_call_explains_a_missing_value() {
    let (_testbed, palette) = start_testbed().await;
    let mut count = 0;

    for block in CALLS {
        for call in block.calls.iter().map(|entry| &entry.definition) {
            let name = format!("{}.{}", block.class, call.function);
            if !call.public || !replacing::replaces(&name) {
                continue;
            }
            let hint = replacing::hint(&name).unwrap();
            assert!(
                hint.suggestions().next().is_some(),
                "{name} names no safe way: {hint}"
            );

            let (keys, _) =
                sdk_transport::definition::find::<palette_client::Client>(&name).unwrap();
            let mut arguments = CallArgs::new();
            for key in keys {
                arguments.put(key.name, &"0123456789abcdef01234567".to_owned());
            }
            // A call without required values goes on to the server.
            if let Err(error) = invoke(palette.clone(), &name, arguments).await
                && error.kind() == ErrorKind::InvalidInput
            {
                assert_eq!(error.hint(), Some(hint.as_str()), "{name}: {error}");
                count += 1;
            }
        }
    }
    assert!(count > 8, "{count}");
}
