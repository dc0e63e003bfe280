package dev.inlay.api.tests;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Verifies the expectations of {@link InvokeServiceContract} with daprd, which calls its own application. */
class DaprdInvokeServiceTests extends InvokeServiceContract {

    @Override
    List<ApiTarget> start(Path folder) {
        return List.of(DaprdTarget.start("app", folder, Map.of(), Map.of(), "--app-port=" + app.port()));
    }
}
