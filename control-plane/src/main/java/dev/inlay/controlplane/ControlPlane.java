package dev.inlay.controlplane;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.scheduler.admin.JobAdministration;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.process.internal.flag.InvalidFlagException;
import dev.inlay.process.internal.log.JavaLogging;
import dev.inlay.process.internal.log.LogFlags;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.process.internal.log.Severity;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * The main class. Runs one or several roles of Dapr's control plane in one process. Exit codes are Dapr's: 0 after a
 * regular shutdown, 1 after a fatal log line, 2 for an invalid command line.
 */
public final class ControlPlane {

    private static final int FAILED = 1;
    private static final int INVALID_USAGE = 2;
    private static final String DEVELOPMENT_VERSION = "edge";

    /** A start takes less time than this, including the first leader election. */
    private static final int STARTUP_SECONDS = 15;

    private final EnvironmentVariables environment;
    private final PrintStream err;
    private final LogOutput log;
    private final ProcessExit exit;

    ControlPlane(EnvironmentVariables environment, PrintStream err, LogOutput log, ProcessExit exit) {
        this.environment = environment;
        this.err = err;
        this.log = log;
        this.exit = exit;
    }

    public static void main(String[] arguments) {
        if (arguments.length == 2 && arguments[0].equals(JobAdministration.COMMAND)) {
            // Standard output is for the response.
            System.setOut(System.err);
            System.exit(JobAdministration.run(arguments[1]));
        }
        JavaLogging.redirect();
        LogOutput log = LogOutput.ofProcess();
        ProcessExit exit = new ProcessExit(log, Runtime.getRuntime()::halt);
        exit.registerSignalHandlers();
        // An idle process does not run the garbage collector. Without this call the garbage of the start stays: a third
        // of the heap.
        CompletableFuture.delayedExecutor(STARTUP_SECONDS, TimeUnit.SECONDS).execute(System::gc);
        System.exit(new ControlPlane(System::getenv, System.err, log, exit).run(List.of(arguments)));
    }

    /** Runs until the process is to exit, and returns the exit code. */
    int run(List<String> arguments) {
        Optional<Set<Role>> roles = CommandLine.roles(arguments);
        if (roles.isEmpty()) {
            err.println("the role is missing or unknown (" + CommandLine.expectedRoles() + ")");
            return INVALID_USAGE;
        }
        CommandLine line;
        try {
            line = CommandLine.read(roles.get(), arguments);
        } catch (InvalidFlagException e) {
            err.print(CommandLine.usage(roles.get()));
            err.println(e.getMessage());
            return INVALID_USAGE;
        }
        line.common().warnings().forEach(err::println);
        if (line.common().isHelpRequested()) {
            err.print(CommandLine.usage(roles.get()));
            return 0;
        }
        try {
            LogFlags.apply(line.common(), "", log);
        } catch (IllegalArgumentException e) {
            exit.fail(firstRole(line).scope(), String.valueOf(e.getMessage()));
            return FAILED;
        }
        return serve(line);
    }

    private int serve(CommandLine line) {
        String version = Objects.requireNonNullElse(
                ControlPlane.class.getPackage().getImplementationVersion(), DEVELOPMENT_VERSION);
        for (Role role : line.roles()) {
            log.write(
                    Severity.INFO, role.scope(), "Starting " + role.title() + " -- version " + version + " -- commit ");
        }
        log.write(
                Severity.INFO,
                firstRole(line).scope(),
                "Log level set to: " + line.common().text("log-level"));
        KeyPairs keys = keys(line.roles());
        ConfigurableApplicationContext context;
        try {
            context = springApplication(line, keys).run();
        } catch (RuntimeException e) {
            if (exit.code().isDone()) {
                return exit.code().join();
            }
            RuntimeException reason = StartupFailureReporter.findReason(e).orElse(e);
            exit.fail(
                    StartupFailureReporter.scope(reason, firstRole(line).scope()), String.valueOf(reason.getMessage()));
            return FAILED;
        }
        try (context) {
            return exit.code().join();
        }
    }

    /**
     * Webhooks need RSA keys. They are only needed ahead of time if the certificates come from the sentry of another
     * process.
     */
    private static KeyPairs keys(Set<Role> roles) {
        if (roles.stream().noneMatch(Role::hasWebhook)) {
            return KeyPairs.of(KeyAlgorithm.ED25519);
        }
        return roles.contains(Role.SENTRY)
                ? KeyPairs.of(KeyAlgorithm.RSA)
                : KeyPairs.pregenerated(KeyAlgorithm.RSA, ForkJoinPool.commonPool());
    }

    private SpringApplication springApplication(CommandLine line, KeyPairs keys) {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        List<Class<?>> sources = new ArrayList<>(List.of(ControlPlaneConfiguration.class));
        line.roles().forEach(role -> sources.add(configurationOf(role)));
        SpringApplication springApplication = new SpringApplication(sources.toArray(Class<?>[]::new));
        springApplication.setWebApplicationType(WebApplicationType.NONE);
        springApplication.setBannerMode(Banner.Mode.OFF);
        springApplication.setLogStartupInfo(false);
        springApplication.setRegisterShutdownHook(false);
        springApplication.setAddCommandLineProperties(false);
        springApplication.setAdditionalProfiles(
                line.roles().stream().map(Role::lowerCase).toArray(String[]::new));
        springApplication.addInitializers(context -> {
            if (context instanceof GenericApplicationContext beans) {
                beans.registerBean(CommandLine.class, () -> line);
                beans.registerBean(EnvironmentVariables.class, () -> environment);
                beans.registerBean(KeyPairs.class, () -> keys);
                beans.registerBean(ProcessExit.class, () -> exit);
            }
        });
        return springApplication;
    }

    private static Class<?> configurationOf(Role role) {
        try {
            return Class.forName(role.configuration());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this build has no role " + role.lowerCase(), e);
        }
    }

    private static Role firstRole(CommandLine line) {
        return line.roles().iterator().next();
    }
}
