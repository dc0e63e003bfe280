package dev.inlay.cli.run;

import dev.inlay.cli.internal.Checkout;
import dev.inlay.cli.registry.LocalControlPlane;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import dev.inlay.cli.terminal.FileErrors;
import dev.inlay.cli.terminal.Folders;
import dev.inlay.cli.terminal.Terminal;
import dev.inlay.internal.file.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code inlay run}: runs the applications of a template, or a single application. */
@Command(
        name = "run",
        header = "Runs applications until they exit or you press Ctrl-C.",
        headerHeading = "",
        synopsisHeading = "%nUsage:%n",
        customSynopsis = {"  inlay run -f FILE|DIR|-", "  inlay run [OPTIONS] [-- COMMAND [ARGUMENTS]]"},
        descriptionHeading = "%n",
        parameterListHeading = "%nOptions:%n",
        description = {
            "With -f, starts all applications of a template in parallel. Their output has the app id before each line, and "
                    + "is also written whole to a log file in the application's .dapr/logs. If one exits, the others continue.",
            "",
            "Without -f, starts one application, which uses the terminal directly.",
            "",
            "An application without Inlay's starter, in any language, gets the runtime as a sidecar. Without a "
                    + "command only the sidecar runs, for an application that you start in a debugger."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Stopped by a signal, or all applications exited with code 0.",
            "1:An application could not be started or exited with an error.",
            "2:Invalid command line."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  inlay run -f .",
            "  inlay run --app-id orders --app-port 3000 -- java -jar orders.jar",
            "  inlay run --app-id orders --app-port 3000 -- node app.js",
            "  inlay run --app-id orders --app-port 3000 --dapr-http-port 3500",
            "",
            "All other flags of Dapr's run command are accepted. They only apply to sidecars."
        })
public final class RunCommand implements Callable<Integer> {

    /** The link to the dashboard is printed after this time even if applications are still starting. */
    private static final Duration LONG_START = Duration.ofSeconds(30);

    private final Terminal terminal;
    private final Map<String, String> environment;
    private final Path workingDirectory;
    private final Deployer deployer;
    private final LocalPorts ports = new LocalPorts();

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before any method is called
    private CommandSpec spec;

    @Option(
            names = {"-f", "--run-file"},
            paramLabel = "FILE|DIR|-",
            order = 1,
            description = "The template: a file, a directory with inlay.yaml or dapr.yaml, or - for standard input. "
                    + "Other flags are ignored.")
    private @Nullable String runFile;

    @Option(
            names = "--grace-period",
            paramLabel = "SECONDS",
            order = 2,
            defaultValue = "5",
            description = "How long an application may take to stop before it is killed. Default: ${DEFAULT-VALUE}.")
    private int gracePeriodSeconds;

    @Option(
            names = "--full-output",
            order = 3,
            description = "Prints all log lines of sidecars, and with -f those of applications, whole: with time, "
                    + "process, thread and logger.")
    private boolean isFullOutput;

    @Option(
            names = "--no-cache",
            order = 4,
            description = "Starts jars of Spring Boot as they are, without the copies and class archives in "
                    + "~/.inlay/cache that make the next start faster.")
    private boolean isWithoutCache;

    @Option(
            names = "--no-dashboard",
            order = 5,
            description = "Prints no link to the dashboard, and sends it no traces.")
    private boolean isWithoutDashboard;

    @Option(
            names = {"-k", "--kubernetes"},
            order = 6,
            description =
                    "With -f, deploys the containerImage of each application to the cluster of the current context.")
    private boolean isOnKubernetes;

    @Parameters(
            hideParamSyntax = true,
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "The application's program and its arguments.")
    private List<String> command = List.of();

    private RunCommand(Terminal terminal, Map<String, String> environment, Path workingDirectory, Deployer deployer) {
        this.deployer = deployer;
        this.terminal = terminal;
        this.environment = environment;
        this.workingDirectory = workingDirectory;
    }

    /** Creates the subcommand with the flags for a single application. */
    public static CommandLine commandLine(
            Terminal terminal, Map<String, String> environment, Path workingDirectory, Deployer deployer) {
        CommandSpec spec =
                CommandSpec.forAnnotatedObject(new RunCommand(terminal, environment, workingDirectory, deployer));
        RunFlags.addTo(spec);
        return new CommandLine(spec).setStopAtPositional(true).setOverwrittenOptionsAllowed(true);
    }

    @Override
    public Integer call() throws IOException {
        if (gracePeriodSeconds < 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--grace-period: '" + gracePeriodSeconds + "' is invalid (expected: 0 or more seconds)");
        }
        if (isOnKubernetes && runFile == null) {
            throw new ParameterException(spec.commandLine(), "-k needs a template (expected: -f FILE)");
        }
        try {
            return runFile == null ? runOne() : runTemplate(runFile);
        } catch (InvalidRunException e) {
            terminal.failure(String.valueOf(e.getMessage()));
            return 1;
        }
    }

    private int runTemplate(String file) throws IOException, InvalidRunException {
        ParseResult parsed = spec.commandLine().getParseResult();
        Set<String> ignored = new LinkedHashSet<>(RunFlags.matchedFlags(parsed));
        ignored.remove(Setting.WATCH.flag());
        ignored.remove(Setting.RUNTIME_PATH.flag());
        if (!command.isEmpty()) {
            ignored.add(Setting.COMMAND.flag());
        }
        if (!ignored.isEmpty()) {
            terminal.warning("Ignored, because the template contains all settings: " + String.join(", ", ignored));
        }
        RunTemplate template = file.equals("-")
                ? TemplateReader.readText(TextFiles.decode(System.in.readAllBytes()), workingDirectory, this::warn)
                : TemplateReader.readFile(workingDirectory.resolve(file).normalize(), this::warn);
        if (isOnKubernetes) {
            return ClusterTemplate.run(template, environment, terminal, deployer);
        }
        RunFlags.read(parsed, List.of(Setting.WATCH), template.common());
        Planner planner = planner();
        List<AppPlan> plans = planner.planAll(template);
        report(planner, "resourcesPath: ~/.dapr/components in the template");
        Set<Setting> ignoredSettings = new LinkedHashSet<>();
        for (int i = 0; i < plans.size(); i++) {
            if (plans.get(i).sidecar() == null) {
                ignoredSettings.addAll(template.apps().get(i).settings());
            }
        }
        if (plans.stream().allMatch(plan -> plan.sidecar() == null)) {
            ignoredSettings.addAll(template.common().settings());
        }
        reportIgnored(ignoredSettings, Setting::field);
        int width = plans.stream().mapToInt(plan -> plan.appId().length()).max().orElse(0);
        AppStarter starter = AppStarter.prefixing(terminal, new AppOutput.Style(width, !isFullOutput));
        String source = file.equals("-") ? "" : template.source().toString();
        return supervise(
                starter,
                starter,
                plans,
                RegisteredRun.ofThisProcess(template.name(), source),
                index -> reportIgnored(template.apps().get(index).settings(), Setting::field));
    }

    private int runOne() throws IOException, InvalidRunException {
        SettingValues flags = SettingValues.ofFlags(workingDirectory);
        ParseResult parsed = spec.commandLine().getParseResult();
        RunFlags.read(parsed, List.of(Setting.values()), flags);
        if (command.isEmpty() && (flags.settings().isEmpty() || "false".equals(flags.text(Setting.SIDECAR)))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Nothing to run (expected: -f FILE, or -- and the application's command"
                            + (flags.settings().isEmpty() ? ", or --app-id for a sidecar alone)." : ")."));
        }
        flags.put(Setting.COMMAND, command, "");
        Planner planner = planner();
        AppPlan plan = planner.planOne(flags);
        report(planner, "--resources-path ~/.dapr/components");
        if (plan.sidecar() == null) {
            reportIgnored(flags.settings(), Setting::flag);
        } else {
            plan = plan.withSidecar(plan.sidecar().inTerminal("daprd"));
        }
        return supervise(
                AppStarter.inheriting(),
                AppStarter.prefixing(terminal, new AppOutput.Style(0, !isFullOutput)),
                List.of(plan),
                RegisteredRun.ofThisProcess("", ""),
                index -> reportIgnored(flags.settings(), Setting::flag));
    }

    private Planner planner() {
        return new Planner(
                environment,
                ports,
                () -> RandomAppIdGenerator.next(RandomGenerator.getDefault()),
                SidecarPlanner.ofProcess());
    }

    /**
     * Runs the applications.
     *
     * @param starter starts applications
     * @param sidecarStarter starts sidecars
     * @param run describes this run for other commands
     * @param afterTakeover gets the position of an application whose starter has replaced its sidecar
     */
    private int supervise(
            AppStarter starter,
            AppStarter sidecarStarter,
            List<AppPlan> plans,
            RegisteredRun run,
            IntConsumer afterTakeover)
            throws IOException {
        // Before anything starts, because the time for a start is limited.
        if (!build(plans)) {
            return 1;
        }
        Path home = Folders.userHome(environment);
        RunRegistry registry = RunRegistry.in(home);
        Optional<ControlPlaneStarter> controlPlaneStarter = controlPlaneStarter(home);
        Optional<LocalControlPlane> controlPlane = controlPlaneStarter.flatMap(found -> found.join(registry, run));
        LocalServices services = controlPlane
                .map(found -> LocalServices.of(found, isTraced(), home.resolve(".inlay")))
                .orElse(LocalServices.NONE);
        Duration gracePeriod = Duration.ofSeconds(gracePeriodSeconds);
        AppStarter cachingStarter = isWithoutCache
                ? starter
                : new CachingStarter(
                        starter,
                        new JarCache(home.resolve(".inlay/cache"), terminal.clock()),
                        ClassRecording.USUAL_QUIET_PERIOD);
        RegisteringStarter registeringStarter = new RegisteringStarter(
                new SidecarStarter(
                        cachingStarter,
                        sidecarStarter,
                        new SidecarDefaults(home, services),
                        terminal,
                        gracePeriod,
                        afterTakeover),
                registry,
                controlPlane.isEmpty() || isWithoutDashboard
                        ? run
                        : run.withDashboard(controlPlane.get().link()),
                terminal);
        Supervisor supervisor = new Supervisor(
                terminal,
                controlPlane.isPresent() && isTraced()
                        ? announcing(
                                registeringStarter,
                                plans,
                                () -> controlPlaneStarter.orElseThrow().announce(controlPlane.get()))
                        : registeringStarter,
                gracePeriod);
        ShutdownHandler shutdown = ShutdownHandler.register(supervisor::requestStop);
        int exitCode = 1;
        try (registeringStarter;
                FileWatcher watcher = watch(plans, supervisor);
                RequestReader requests = RequestReader.start(registry, run, supervisor)) {
            exitCode = supervisor.run(plans.stream()
                    .map(plan -> services.connect(plan, environment))
                    .toList());
        } finally {
            shutdown.runFinished(exitCode);
        }
        return exitCode;
    }

    /** Builds what the applications need of a checkout, and returns whether that has succeeded. */
    private static boolean build(List<AppPlan> plans) throws IOException {
        Checkout checkout = Checkout.ofProcess();
        Set<String> programs = new LinkedHashSet<>(List.of(Checkout.CONTROL_PLANE));
        for (AppPlan plan : plans) {
            programs.addAll(checkout.samplesOf(plan.directory(), plan.command()));
            if (plan.sidecar() != null) {
                programs.add(Checkout.SIDECAR);
            }
        }
        return checkout.build(programs);
    }

    /** Starts watched applications again when their files change. */
    private @Nullable FileWatcher watch(List<AppPlan> plans, Supervisor supervisor) {
        List<AppPlan> watched =
                plans.stream().filter(plan -> plan.lifecycle().isWatched()).toList();
        if (watched.isEmpty()) {
            return null;
        }
        try {
            return FileWatcher.start(
                    watched,
                    (appId, file) -> supervisor.restart(
                            appId, file.getFileName() + " has changed. Restarting app \"" + appId + "\"."));
        } catch (IOException e) {
            terminal.warning("Applications are not started again when their files change: " + FileErrors.describe(e));
            return null;
        }
    }

    /** A single application uses the terminal directly, and is traced as it has configured itself. */
    private boolean isTraced() {
        return runFile != null && !isWithoutDashboard;
    }

    /** Empty if the control plane has not been built. */
    private Optional<ControlPlaneStarter> controlPlaneStarter(Path home) {
        return Optional.ofNullable(ExecutableFinder.ofProperty("inlay.control-plane"))
                .map(program -> new ControlPlaneStarter(program, home.resolve(".inlay"), ports, terminal));
    }

    private AppStarter announcing(AppStarter starter, List<AppPlan> plans, Runnable printLink) {
        AnnouncingStarter announcing = new AnnouncingStarter(starter, plans, printLink);
        announcing.announceAtTheLatest(
                LONG_START, appIds -> terminal.pending("Still starting: " + String.join(", ", appIds)));
        return announcing;
    }

    /** @param setting how the user would name Dapr's folder */
    private void report(Planner planner, String setting) {
        planner.warnings().forEach(this::warn);
        if (planner.ignoresDaprsComponents()) {
            terminal.info("Dapr's components in ~/.dapr/components are not used. To use them, add " + setting
                    + ", or copy them to ~/.inlay/components.");
        }
    }

    private void warn(InputError warning) {
        terminal.warning(warning.toString());
    }

    private void reportIgnored(Set<Setting> settings, Function<Setting, String> name) {
        String names = settings.stream()
                .filter(Setting::isForSidecar)
                .map(name)
                .sorted()
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            terminal.info("Ignored, because they only apply to a sidecar: " + names);
        }
    }
}
