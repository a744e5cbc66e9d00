//! The hint for an unknown time zone. A wrong suggestion would move a window by hours, so it suggests only a zone that
//! has the same offset or names the same place.

use std::sync::LazyLock;

use jiff::tz::TimeZoneDatabase;
use sdk_transport::text::spelling::edit_distance;

/// In a shorter name, one letter can make another place.
const MIN_MISTYPED_BYTES: usize = 6;
/// Old zone names end in these words, which name no place.
const DIRECTIONS: [&str; 10] = [
    "north", "south", "east", "west", "central", "eastern", "mountain", "pacific", "atlantic",
    "general",
];

/// The zones that name a place, each in lowercase and as it is written.
static PLACES: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
    let names: Vec<_> = TimeZoneDatabase::bundled()
        .available()
        .map(|name| name.to_string())
        .collect();
    let places = names
        .into_iter()
        .filter(|name| name.contains('/') && !name.starts_with("Etc/"));
    places.map(|name| (name.to_lowercase(), name)).collect()
});

pub(crate) fn time_zone_hint(name: &str) -> String {
    let name = name.trim().to_lowercase();
    if let Some(zone) = zone_with_offset(&name.replace(' ', "")) {
        return format!(
            "did you mean \"{zone}\"? Such names have the opposite sign, and no daylight saving time"
        );
    }
    match zone_of_place(&name.replace(' ', "_")) {
        Some(zone) => format!("did you mean \"{zone}\"?"),
        None => "use an IANA name, such as `Europe/Berlin` or `UTC`".to_owned(),
    }
}

fn zone_with_offset(name: &str) -> Option<String> {
    let offset = name
        .strip_prefix("utc")
        .or(name.strip_prefix("gmt"))
        .unwrap_or(name);
    let hours: i8 = offset.strip_suffix(":00").unwrap_or(offset).parse().ok()?;
    (offset.starts_with(['+', '-']) && (-12..=14).contains(&hours))
        .then(|| format!("Etc/GMT{:+}", -hours))
}

fn zone_of_place(name: &str) -> Option<&'static str> {
    let is_meant = |zone: &str| match name.rsplit_once('/') {
        None => {
            zone.rsplit('/').next() == Some(name) && !DIRECTIONS.contains(&name) && name.len() > 3
        }
        Some(_) if zone == name => true,
        Some(_) => {
            let is_long = zone
                .rsplit('/')
                .next()
                .is_some_and(|city| city.len() >= MIN_MISTYPED_BYTES);
            is_long && zone.len().abs_diff(name.len()) <= 1 && edit_distance(zone, name) == 1
        }
    };
    let mut matches = PLACES.iter().filter(|(zone, _)| is_meant(zone));
    let (_, zone) = matches.next()?;
    matches.next().is_none().then_some(zone)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn suggestion(name: &str) -> Option<String> {
        time_zone_hint(name).split('"').nth(1).map(str::to_owned)
    }

    #[test]
    fn suggestion_has_the_typed_offset() {
        for hours in -12..=14 {
            for name in [format!("GMT{hours:+}"), format!("UTC {hours:+03}:00")] {
                let zone = TimeZoneDatabase::bundled()
                    .get(&suggestion(&name).unwrap())
                    .unwrap();
                assert_eq!(
                    zone.to_offset(jiff::Timestamp::UNIX_EPOCH).seconds(),
                    hours * 3600,
                    "{name}"
                );
            }
        }
    }

    #[test]
    fn suggestion_names_the_typed_place() {
        for name in [
            "new york",
            "America/New York",
            "Amerika/New_York",
            "America/NewYork",
        ] {
            assert_eq!(suggestion(name).unwrap(), "America/New_York");
        }
        for name in [
            "CEST",
            "BST",
            "WEST",
            "ACT",
            "UTC+5:30",
            "Asia/Mumbai",
            "America/Seattle",
            "Etc/GMT+13",
        ] {
            assert_eq!(suggestion(name), None, "{name}");
        }
    }
}
