package dev.inlay.cli.local;

import dev.inlay.cli.internal.Checkout;
import dev.inlay.cli.registry.AppRequest;
import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.terminal.FileErrors;
import dev.inlay.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code inlay restart}: asks a run to start one of its applications again. */
@Command(
        name = "restart",
        description = "Starts applications again, also those that have ended while others of their run continue.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The applications have been started.",
            "1:One was not found or not started.",
            "2:Invalid command line."
        })
public final class RestartCommand implements Callable<Integer> {

    /** An application may need its grace period to stop, and its jar may have to be extracted. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final long POLL_MILLIS = 100;

    private final Terminal terminal;
    private final LocalApplications applications;

    @Parameters(paramLabel = "APP_ID", arity = "1..*", description = "The app ids.")
    private List<String> appIds = List.of();

    public RestartCommand(Terminal terminal, Map<String, String> environment) {
        this.terminal = terminal;
        this.applications = LocalApplications.of(environment);
    }

    @Override
    public Integer call() throws InterruptedException {
        int exitCode = 0;
        for (String appId : appIds) {
            exitCode = Math.max(exitCode, restart(appId));
        }
        return exitCode;
    }

    private int restart(String appId) throws InterruptedException {
        List<RegisteredRun> runs = applications.runs().stream()
                .filter(run -> run.process().isPresent() && run.contains(appId))
                .toList();
        if (runs.isEmpty()) {
            terminal.failure("failed to restart app id " + appId + ": couldn't find app id " + appId + " "
                    + applications.hint(appId));
            return 1;
        }
        Set<Long> before = processes(appId);
        try {
            if (!buildSamples(appId)) {
                return 1;
            }
            for (RegisteredRun run : runs) {
                applications.registry().request(run, new AppRequest(AppRequest.Action.RESTART, appId));
            }
        } catch (IOException e) {
            terminal.failure("failed to restart app id " + appId + ": " + FileErrors.describe(e));
            return 1;
        }
        long end = System.nanoTime() + LIMIT.toNanos();
        while (System.nanoTime() < end) {
            Set<Long> now = processes(appId);
            if (!now.isEmpty() && now.stream().noneMatch(before::contains)) {
                terminal.success("app restarted successfully: " + appId);
                return 0;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        terminal.failure("app id " + appId + " has not been started again within " + LIMIT.toSeconds()
                + " s (expected: the reason in the output of inlay run)");
        return 1;
    }

    /** A sample starts again with the changes of its sources. One that has ended is known only by its id. */
    private boolean buildSamples(String appId) throws IOException {
        Checkout checkout = Checkout.ofProcess();
        List<RegisteredApp> apps = applications.withId(appId);
        return checkout.build(
                apps.isEmpty()
                        ? checkout.samplesNamed(appId)
                        : apps.stream()
                                .flatMap(app -> checkout.samplesOf(Path.of(app.directory()), app.command()).stream())
                                .distinct()
                                .toList());
    }

    private Set<Long> processes(String appId) {
        return applications.withId(appId).stream().map(RegisteredApp::pid).collect(Collectors.toSet());
    }
}
