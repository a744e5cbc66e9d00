//! What prevents every deployment in a pool: a missing image, or a secret that cannot be read.

use lifecycle_core::Code;
use sdk_transport::Error;

use crate::document::secrets::rate_unset_secret;
use crate::inventory::images::{Images, incomplete_image_error, list_images};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::problem::Problem;

/// Each problem with the name of its pool.
pub(crate) type DeployObstacles = Vec<(String, Problem)>;

pub(crate) async fn find_missing_images(
    ctx: &Context,
    desired: &DesiredState,
) -> Result<DeployObstacles, Error> {
    let pools = desired.document.iter().flat_map(|document| &document.pools);
    let wanted: Vec<&str> = pools.clone().map(|pool| &*pool.image).collect();
    let Images {
        available: known,
        incomplete,
    } = list_images(&ctx.maas, &wanted).await?;
    let mut names: Vec<&str> = known.iter().map(|image| &*image.name).collect();
    names.dedup();

    let missing = pools
        .enumerate()
        .filter(|(_, pool)| !known.iter().any(|image| image.has_name(&pool.image)));
    let obstacles = missing.map(|(index, pool)| {
        let path = format!("/pools/{index}/image");
        if incomplete.iter().any(|image| image.has_name(&pool.image)) {
            return (pool.name.clone(), incomplete_image_error(&pool.image, path));
        }
        let message = format!("image \"{}\" not found in MAAS", pool.image);
        let problem = Problem::new(Code::NotFound, path, message)
            .with_evidence("available", names.join(", "))
            .hint("set `image` to an available image, or import this image into MAAS");
        (pool.name.clone(), problem)
    });
    Ok(obstacles.collect())
}

/// Also makes the client mask the secrets that can be read.
pub(crate) fn find_unusable_secrets(ctx: &Context, desired: &DesiredState) -> DeployObstacles {
    let pools = desired
        .document
        .iter()
        .flat_map(|document| &document.pools)
        .enumerate();
    let with_secrets = pools.filter(|(_, pool)| !pool.user_data_secrets.is_empty());
    let obstacles = with_secrets.filter_map(|(index, pool)| {
        let template = desired.templates.get(&pool.name)?;
        let error = template.read_deploy_options(&ctx.maas).err()?;
        let mut problem =
            Problem::from_error(&error).with_path(format!("/pools/{index}/user_data_secrets"));
        Code::Invalid.as_str().clone_into(&mut problem.code);
        let is_assumed = ctx.assumes_secrets && template.secrets.has_unset_secret();
        Some((pool.name.clone(), rate_unset_secret(problem, is_assumed)))
    });
    obstacles.collect()
}
