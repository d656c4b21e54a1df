//! Runs are equal natively and in WebAssembly. `tests/conformance` pins the native results.

use anyhow::Result;
use faultline_e2e::{Visit, visit};

#[tokio::test]
async fn webassembly_gives_the_native_results() -> Result<()> {
    visit("conformance", Visit::at_start(), async |page| {
        let script = "import('/conformance/runs.js')
            .then(async (runs) => (await runs.default(), runs.report()))
            .catch(String)
            .then(arguments[0]);";
        let found = page.client.execute_async(script, Vec::new()).await?;
        let (found, native) = (found.as_str().unwrap(), faultline_conformance::report());
        for (found, native) in found.lines().zip(native.lines()) {
            assert_eq!(found, native);
        }
        assert_eq!(found.len(), native.len());
        Ok(())
    })
    .await
}
