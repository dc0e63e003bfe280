package dev.inlay.api.tests;

import java.nio.file.Path;
import java.util.List;

/** An Inlay runtime calls its own application. */
class InlayInvokeServiceTests extends InvokeServiceContract {

    @Override
    List<ApiTarget> start(Path folder) {
        return List.of(
                new EmbeddedTarget.Setup("app", folder).application(app).start().opened());
    }
}
