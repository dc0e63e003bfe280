package dev.inlay.cli;

import dev.inlay.cli.doctor.DoctorCommand;
import dev.inlay.cli.explain.ExplainCommand;
import dev.inlay.cli.jobs.JobsCommand;
import dev.inlay.cli.kubernetes.AnnotateCommand;
import dev.inlay.cli.kubernetes.ClusterDeployer;
import dev.inlay.cli.kubernetes.ComponentsCommand;
import dev.inlay.cli.kubernetes.ConfigurationsCommand;
import dev.inlay.cli.kubernetes.DashboardCommand;
import dev.inlay.cli.kubernetes.InitCommand;
import dev.inlay.cli.kubernetes.ListCommand;
import dev.inlay.cli.kubernetes.LogsCommand;
import dev.inlay.cli.kubernetes.MtlsCommand;
import dev.inlay.cli.kubernetes.StatusCommand;
import dev.inlay.cli.kubernetes.UninstallCommand;
import dev.inlay.cli.kubernetes.UpgradeCommand;
import dev.inlay.cli.local.InvokeCommand;
import dev.inlay.cli.local.PublishCommand;
import dev.inlay.cli.local.RestartCommand;
import dev.inlay.cli.local.StopCommand;
import dev.inlay.cli.run.RunCommand;
import dev.inlay.cli.scheduler.SchedulerCommand;
import dev.inlay.cli.terminal.Folders;
import dev.inlay.cli.terminal.NearestName;
import dev.inlay.cli.terminal.Terminal;
import dev.inlay.cli.workflow.WorkflowCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code inlay} command: its global options and subcommands. */
@Command(
        name = "inlay",
        description = "Runs applications with the embedded runtime and manages the control plane.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = VersionCommand.Provider.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success, or stopped by a signal (Ctrl-C).",
            "1:Failure; the lines marked with ❌ contain the reason.",
            "2:Invalid command line."
        },
        footerHeading = "%nGetting started:%n",
        footer = {
            "  inlay run -f .      run all applications in ./inlay.yaml",
            "  inlay help run      show all options of run"
        },
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions:%n")
public final class Inlay implements Runnable {

    /** Dapr's short names, which the help does not list. */
    private static final Map<String, String> ALIASES =
            Map.of("sched", "scheduler", "work", "workflow", "wf", "workflow");

    private final Terminal terminal;
    private final Map<String, String> environment;
    private final Path workingDirectory;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before any method is called
    private CommandSpec spec;

    private Inlay(Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        this.terminal = terminal;
        this.environment = environment;
        this.workingDirectory = workingDirectory;
    }

    @Option(
            names = {"-v", "--version"},
            versionHelp = true,
            description = "Print the version and exit.")
    void version(boolean requested) {
        // picocli prints the version.
    }

    @Option(names = "--log-as-json", scope = ScopeType.INHERIT, description = "Write status lines as JSON objects.")
    void logAsJson(boolean json) {
        if (json) {
            terminal.useJson();
        }
    }

    /** Overrides the variable, so that subcommands have one place to look. */
    @Option(
            names = "--runtime-path",
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description =
                    "Use components and config.yaml in DIR/.dapr instead of ~/.inlay. Default: DAPR_RUNTIME_PATH.")
    void runtimePath(String folder) {
        if (!folder.isBlank()) {
            environment.put(
                    Folders.RUNTIME_PATH_VARIABLE,
                    Folders.resolve(environment, workingDirectory, folder.strip())
                            .toString());
        }
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Missing command (expected: one of " + String.join(", ", names(spec)) + ")");
    }

    public static void main(String[] arguments) {
        Map<String, String> environment = System.getenv();
        Terminal terminal = Terminal.ofProcess(environment);
        System.exit(commandLine(terminal, environment, Path.of("").toAbsolutePath(), arguments)
                .execute(arguments));
    }

    /**
     * Creates the command.
     *
     * @param arguments the command line. If it begins with a subcommand, the others are left out, because picocli needs long to
     *     prepare each
     */
    static CommandLine commandLine(
            Terminal terminal, Map<String, String> inherited, Path workingDirectory, String... arguments) {
        Map<String, String> environment = new HashMap<>(inherited);
        CommandLine commandLine = new CommandLine(new Inlay(terminal, environment, workingDirectory));
        Map<String, Supplier<Object>> subcommands = subcommands(terminal, environment, workingDirectory);
        String first = arguments.length == 0 ? "" : arguments[0];
        Supplier<Object> requested = subcommands.get(ALIASES.getOrDefault(first, first));
        if (requested == null) {
            subcommands.forEach((name, subcommand) -> commandLine.addSubcommand(name, subcommand.get()));
            // These two describe the others.
            commandLine.addSubcommand(new CompletionCommand()).addSubcommand(new HelpCommand());
        } else {
            commandLine.addSubcommand(first, requested.get());
        }
        addHelpOptions(commandLine);
        IgnoredFlags.addTo(commandLine);
        return commandLine
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setColorScheme(CommandLine.Help.defaultColorScheme(terminal.coloured() ? Ansi.ON : Ansi.OFF))
                .setUsageHelpAutoWidth(true)
                // @data.json is data, or an argument of the application.
                .setExpandAtFiles(false)
                // As in Dapr's command line the last value counts, so that scripts can override their defaults.
                .setOverwrittenOptionsAllowed(true)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(parsed -> {
                    IgnoredFlags.report(parsed, terminal);
                    return new CommandLine.RunLast().execute(parsed);
                })
                .setParameterExceptionHandler((exception, line) -> handleInvalidUsage(exception, terminal))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    terminal.failure("Unexpected failure: " + failure);
                    failure.printStackTrace(terminal.err());
                    return CommandLine.ExitCode.SOFTWARE;
                });
    }

    private static Map<String, Supplier<Object>> subcommands(
            Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        Map<String, Supplier<Object>> subcommands = new LinkedHashMap<>();
        subcommands.put(
                "run",
                () -> RunCommand.commandLine(
                        terminal, environment, workingDirectory, new ClusterDeployer(terminal, environment)));
        subcommands.put("init", () -> new InitCommand(terminal, environment, workingDirectory));
        subcommands.put("status", () -> new StatusCommand(terminal, environment));
        subcommands.put("list", () -> new ListCommand(terminal, environment));
        subcommands.put(
                "stop",
                () -> new StopCommand(
                        terminal, environment, workingDirectory, new ClusterDeployer(terminal, environment)));
        subcommands.put("restart", () -> new RestartCommand(terminal, environment));
        subcommands.put("invoke", () -> new InvokeCommand(terminal, environment, workingDirectory));
        subcommands.put("publish", () -> new PublishCommand(terminal, environment, workingDirectory));
        subcommands.put("dashboard", () -> new DashboardCommand(terminal, environment));
        subcommands.put("logs", () -> new LogsCommand(terminal, environment));
        subcommands.put(
                "doctor", () -> new DoctorCommand(terminal, environment, workingDirectory, VersionCommand.version()));
        subcommands.put("explain", () -> new ExplainCommand(terminal));
        subcommands.put("jobs", () -> new JobsCommand(terminal, environment, workingDirectory));
        subcommands.put("scheduler", () -> new SchedulerCommand(terminal, environment, workingDirectory));
        subcommands.put("workflow", () -> new WorkflowCommand(terminal, environment, workingDirectory));
        subcommands.put("components", () -> new ComponentsCommand(terminal, environment));
        subcommands.put("configurations", () -> new ConfigurationsCommand(terminal, environment));
        subcommands.put("mtls", () -> MtlsCommand.commandLine(terminal, environment, workingDirectory));
        subcommands.put("annotate", () -> AnnotateCommand.commandLine(terminal, workingDirectory));
        subcommands.put("upgrade", () -> new UpgradeCommand(terminal, environment));
        subcommands.put("uninstall", () -> new UninstallCommand(terminal, environment));
        subcommands.put("version", VersionCommand::new);
        subcommands.put("build-info", () -> new BuildInfoCommand(terminal));
        subcommands.put("mcpservers", () -> UnsupportedCommand.mcpServers(terminal));
        return subcommands;
    }

    /** Prints the error and where to find help. The full usage text would hide the error. */
    private static int handleInvalidUsage(ParameterException exception, Terminal terminal) {
        CommandLine command = exception.getCommandLine();
        String hint = "";
        if (exception instanceof UnmatchedArgumentException unmatched) {
            hint = NearestName.of(
                            unmatched.getUnmatched().get(0).replaceFirst("=.*", ""), names(command.getCommandSpec()))
                    .map(nearest -> System.lineSeparator() + "    Did you mean " + nearest + "?")
                    .orElse("");
        }
        terminal.failure(exception.getMessage() + hint + System.lineSeparator() + "    See: "
                + command.getCommandSpec().qualifiedName() + " --help");
        return CommandLine.ExitCode.USAGE;
    }

    /** The subcommands of a command, or the long names of its options. */
    private static List<String> names(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return command.subcommands().values().stream()
                    .map(CommandLine::getCommandSpec)
                    .filter(subcommand -> !subcommand.usageMessage().hidden())
                    .map(CommandSpec::name)
                    .distinct()
                    .toList();
        }
        List<String> names = new ArrayList<>();
        command.options().forEach(option -> names.add(option.longestName()));
        return names;
    }

    private static void addHelpOptions(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.findOption("--help") == null) {
            spec.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .description("Show this help and exit.")
                    .build());
        }
        command.getSubcommands().values().forEach(Inlay::addHelpOptions);
    }
}
