package dev.inlay.cli.run;

import dev.inlay.cli.registry.AppRequest;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Passes on what the dashboard and other commands ask of a run. */
final class RequestReader implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 300;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("requests").daemon().factory());

    private RequestReader() {}

    static RequestReader start(RunRegistry registry, RegisteredRun run, Supervisor supervisor) {
        RequestReader reader = new RequestReader();
        reader.thread.scheduleWithFixedDelay(
                () -> registry.takeRequests(run).forEach(request -> {
                    if (request.action() == AppRequest.Action.STOP) {
                        supervisor.stop(request.appId());
                    } else {
                        supervisor.restart(request.appId(), "Restarting app \"" + request.appId() + "\".");
                    }
                }),
                INTERVAL_MILLIS,
                INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
        return reader;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
