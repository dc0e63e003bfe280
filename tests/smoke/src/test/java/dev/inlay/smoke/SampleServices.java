package dev.inlay.smoke;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Starts the sample services with a common home folder. order-service uses the same port after a restart. */
final class SampleServices implements AutoCloseable {

    private final Path home;
    private final Function<Path, Program.Builder> form;
    private final int port = OrderServiceClient.freePort();
    private final List<Program> programs = new ArrayList<>();

    private SampleServices(Path home, Function<Path, Program.Builder> form) {
        this.home = home;
        this.form = form;
    }

    /** Runs the jars as the build has packaged them. */
    static SampleServices packaged(Path home) {
        return new SampleServices(home, Program::jar);
    }

    /** Runs {@link ExtractedJars}, for tests that start the services often. */
    static SampleServices extracted(Path home) {
        return new SampleServices(home, ExtractedJars::program);
    }

    /** Starts order-service without waiting for it; see {@link #awaitReady}. */
    Program startOrderService() {
        return start(orderService());
    }

    /** Starts order-service with the manifests in a folder. */
    Program startOrderService(Path manifests) {
        return start(orderService().with("INLAY_RESOURCES_PATHS", manifests));
    }

    Program startClientService() {
        return start(form.apply(BuildArtifacts.clientService()));
    }

    /** Waits until order-service accepts requests, and returns it. */
    Program awaitReady(Program orderService) {
        orderService.awaitLine("Serving calls of app id 'order-service'");
        return orderService;
    }

    OrderServiceClient orders() {
        return new OrderServiceClient(port);
    }

    private Program.Builder orderService() {
        return form.apply(BuildArtifacts.orderService()).with("APP_PORT", port);
    }

    private Program start(Program.Builder builder) {
        Program program = builder.start(home);
        programs.add(program);
        return program;
    }

    @Override
    public void close() {
        programs.forEach(Program::close);
    }
}
