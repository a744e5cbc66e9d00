//! The macros that the Rust record is written in.
//!
//! Each macro expands to private functions that use an item as a program would. Nothing calls the functions, so the
//! compiler type-checks them but generates no code. Generic parameters and `where` clauses are in square brackets.

/// The names that the record uses without a path.
pub(crate) mod prelude {
    pub(crate) use std::collections::{BTreeMap, BTreeSet};
    pub(crate) use std::fmt::{Debug, Display};
    pub(crate) use std::hash::Hash;
    pub(crate) use std::time::Duration;

    pub(crate) use palette_maas::{
        cluster_api, driver, lifecycle, maas, palette, pools, testbed, transport,
    };
    pub(crate) use serde::de::DeserializeOwned;
    pub(crate) use serde::{Deserialize, Serialize};
}

/// Each path can be imported.
macro_rules! paths {
    ($($($segment:ident)::+),*) => { $(use $($segment)::+ as _;)* };
}

/// The constant exists and has this type.
macro_rules! constant_type {
    ($constant:path: $type:ty) => {
        const _: $type = $constant;
    };
}

/// The constant or static is an array of this element type. Lists such as `driver::pools::CODES` can grow.
macro_rules! list_type {
    ($list:path: $slice:ty) => {
        const _: fn() = || {
            let _: &$slice = &$list;
        };
    };
}

/// The static exists and has this type.
macro_rules! static_type {
    ($static:path: $type:ty) => {
        const _: fn() -> &'static $type = || &$static;
    };
}

/// The type alias stands for this type.
macro_rules! alias {
    ([$($generics:tt)*] $alias:ty = $type:ty) => {
        const _: () = {
            fn check<$($generics)*>(value: *mut $alias) -> *mut $type {
                value
            }
        };
    };
    ($($rest:tt)*) => { alias! { [] $($rest)* } };
}

/// The struct has at least these public fields.
macro_rules! fields {
    ([$($generics:tt)*] $owner:path { $($field:tt: $type:ty,)* }) => {
        const _: () = {
            fn check<$($generics)*>(value: $owner) {
                $(let _: *const $type = &raw const value.$field;)*
            }
        };
    };
    ($($rest:tt)*) => { fields! { [] $($rest)* } };
}

/// The struct has at least these fields and no private field, so a literal with a base value compiles.
macro_rules! constructible {
    ([$($generics:tt)*] $owner:path { $($field:tt: $type:ty,)* }) => {
        const _: () = {
            fn check<$($generics)*>(value: $owner) -> $owner {
                $(let _: *const $type = &raw const value.$field;)*
                $owner { ..value }
            }
        };
    };
    ($($rest:tt)*) => { constructible! { [] $($rest)* } };
}

/// The struct has exactly these fields. Its release offered no base value, so programs list them all in literals.
macro_rules! no_new_fields {
    ([$($generics:tt)*] $owner:path { $($field:tt),* }) => {
        const _: () = {
            fn check<$($generics)*>() -> $owner {
                $owner { $($field: crate::macros::any()),* }
            }
        };
    };
    ($($rest:tt)*) => { no_new_fields! { [] $($rest)* } };
}

/// The enum has at least these variants, and each struct variant has at least these fields.
macro_rules! variants {
    ([$($generics:tt)*] $($segment:ident)::+ $(<$($argument:tt),*>)? {
        $($variant:ident $(($($element:ty),*))? $({ $($field:ident: $type:ty),* })?,)*
    }) => {
        const _: () = {
            use $($segment)::+ as Enum;
            fn check<$($generics)*>(value: &Enum $(<$($argument),*>)?) {
                $(variant! { value, Enum::$variant $(($($element),*))? $({ $($field: $type),* })? })*
            }
        };
    };
    ($($rest:tt)*) => { variants! { [] $($rest)* } };
}

macro_rules! variant {
    ($value:ident, $enum:ident::$variant:ident) => {
        let _ = [$value, &$enum::$variant];
    };
    ($value:ident, $enum:ident::$variant:ident($($type:ty),*)) => {
        let _ = [$value, &$enum::$variant($(crate::macros::any::<$type>()),*)];
    };
    ($value:ident, $enum:ident::$variant:ident { $($field:ident: $type:ty),* }) => {
        if let $enum::$variant { $($field,)* .. } = $value {
            $(let _: *const $type = $field;)*
        }
    };
}

/// Stands for a value of any type.
pub(crate) fn any<T>() -> T {
    unreachable!("the record is never run")
}

/// The type implements these traits.
macro_rules! implements {
    ([$($generics:tt)*] $owner:ty $(where [$($predicates:tt)*])? => $($bounds:tt)*) => {
        const _: () = {
            fn check<$($generics)*>(value: *mut $owner) -> *mut (impl ?Sized + $($bounds)*) $(where $($predicates)*)? {
                value
            }
        };
    };
    ($($rest:tt)*) => { implements! { [] $($rest)* } };
}

/// A program can implement the trait with exactly these methods.
macro_rules! implementable {
    ($trait:path { $($methods:tt)* }) => {
        const _: () = {
            #[derive(Clone, Debug)]
            struct Implementation;
            impl $trait for Implementation { $($methods)* }
        };
    };
}

/// The function accepts these arguments and returns this type.
macro_rules! function {
    (
        $(#[$const:tt])? $([$($generics:tt)*])?
        fn $($segment:ident)::+ $(<$($parameter:ident),*>)? ($($argument:ident: $type:ty),*) $(-> $output:ty)?
        $(where [$($predicates:tt)*])?;
    ) => {
        const _: () = {
            $($const)? fn check<$($($generics)*)?>($($argument: $type),*) $(-> $output)? $(where $($predicates)*)? {
                $($segment)::+ $(::<$($parameter),*>)? ($($argument),*)
            }
        };
    };
}

/// The type has these methods and associated functions. `this` is the receiver.
macro_rules! generic_methods {
    ($owner:ty { $(
        $(#[$const:tt])? $([$($generics:tt)*])?
        fn $name:ident $(<$($parameter:ident),*>)? ($($argument:ident: $type:ty),*) $(-> $output:ty)?
        $(where [$($predicates:tt)*])?;
    )* }) => { $(
        const _: () = {
            $($const)? fn $name<$($($generics)*)?>($($argument: $type),*) $(-> $output)? $(where $($predicates)*)? {
                <$owner>::$name $(::<$($parameter),*>)? ($($argument),*)
            }
        };
    )* };
}

/// Like `generic_methods!`, for a type without generic parameters. `This` stands for the type.
macro_rules! methods {
    ($owner:ty { $($methods:tt)* }) => {
        const _: () = {
            type This = $owner;
            generic_methods! { This { $($methods)* } }
        };
    };
}
