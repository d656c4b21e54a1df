//! The stand-in for `gh`, and `.github/scripts/release.sh`, which drafts a release with it.

use crate::scratch::Scratch;
use crate::site::{fails, succeeds};

const SCRIPTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../.github/scripts");

/// Installs `gh`, with immutable releases, and our scripts as `program` and `release`.
pub fn install(scratch: &Scratch) {
    scratch.install("gh", include_str!("../github/gh.sh"));
    scratch.write("github/immutable", "");
    for name in ["program", "release"] {
        let script = format!("GH_REPO=uni/faultline exec '{SCRIPTS}/{name}.sh' \"$@\"");
        scratch.install(name, &script);
    }
}

#[test]
fn the_stand_in_refuses_to_change_or_replace_an_immutable_release() {
    let scratch = Scratch::new("github-refusals");
    install(&scratch);
    succeeds(scratch.shell("touch asset; gh release create builds"));
    let upload = scratch.shell("gh release upload builds asset");
    fails(upload, 1, "Cannot upload assets");
    succeeds(scratch.shell("gh release delete builds --cleanup-tag --yes"));
    let create = scratch.shell("gh release create builds asset");
    fails(create, 1, "was used by an immutable release");
}

/// The workflow runs on Linux, and macOS may lack `sha256sum`.
#[cfg(target_os = "linux")]
#[test]
fn a_release_takes_archives_until_it_is_immutable() {
    let scratch = Scratch::new("github-release");
    install(&scratch);
    let draft = |tag: &str, platform: &str| {
        scratch.write(&format!("github/tags/{tag}"), "");
        scratch.write(&format!("archives/faultline-{platform}.tar.gz"), platform);
        scratch.shell(&format!(
            "export GITHUB_REF_NAME={tag}; release check; release draft archives"
        ))
    };
    succeeds(draft("v1", "linux"));
    succeeds(draft("v1", "macos"));
    let sums = scratch.read("github/releases/v1/SHA256SUMS");
    assert_eq!(sums.lines().count(), 2, "{sums}");
    succeeds(scratch.shell("cd github/releases/v1; sha256sum --check SHA256SUMS"));
    succeeds(scratch.shell("gh release edit v1 --draft=false"));
    for command in ["check", "draft archives"] {
        let reply = scratch.shell(&format!("GITHUB_REF_NAME=v1 release {command}"));
        fails(reply, 1, "v1 is published and immutable");
    }

    succeeds(scratch.shell("rm github/immutable; gh release create v2"));
    succeeds(draft("v2", "linux"));
    assert_eq!(scratch.read("github/releases/v2/SHA256SUMS"), sums);
}
