package dev.inlay.cli;

import dev.inlay.cli.terminal.Terminal;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Flags of Dapr's command line that have no meaning here. They are accepted, so that scripts work, and reported. */
final class IgnoredFlags {

    private static final String NO_CONTAINERS = "Inlay starts no containers on this machine";
    private static final String NO_VARIANTS = "Inlay's images have no variants";
    private static final String NO_DATABASE = "this command only uses the API of the application";

    /** @param command its name, after that of its parent if the name alone is ambiguous */
    private record Flag(String command, Class<?> type, String reason, List<String> names) {
        Flag(String command, Class<?> type, String reason, String... names) {
            this(command, type, reason, List.of(names));
        }
    }

    private static final List<Flag> ALL = List.of(
            new Flag("init", boolean.class, NO_CONTAINERS, "--slim", "-s"),
            new Flag("init", boolean.class, NO_CONTAINERS, "--redis-stack"),
            new Flag("init", String.class, NO_CONTAINERS, "--network"),
            new Flag("init", String.class, NO_CONTAINERS, "--container-runtime"),
            new Flag("init", String.class, NO_CONTAINERS, "--scheduler-volume"),
            new Flag("init", String.class, NO_CONTAINERS, "--scheduler-override-broadcast-host-port"),
            new Flag("init", String.class, "Inlay downloads nothing", "--from-dir"),
            new Flag("init", String.class, NO_VARIANTS, "--image-variant"),
            new Flag("upgrade", String.class, NO_VARIANTS, "--image-variant"),
            new Flag("renew-certificate", String.class, NO_VARIANTS, "--image-variant"),
            new Flag("uninstall", String.class, NO_CONTAINERS, "--network"),
            new Flag("uninstall", String.class, NO_CONTAINERS, "--container-runtime"),
            new Flag("uninstall", String.class, "uninstall does not wait for pods", "--timeout"),
            new Flag("workflow list", String.class, NO_DATABASE, "--connection-string", "-c"),
            new Flag("workflow list", String.class, NO_DATABASE, "--table-name", "-t"),
            new Flag("workflow purge", String.class, NO_DATABASE, "--connection-string", "-c"),
            new Flag("workflow purge", String.class, NO_DATABASE, "--table-name", "-t"),
            new Flag("workflow purge", String.class, NO_DATABASE, "--scheduler-namespace"),
            new Flag("annotate", boolean.class, "the runtime has no such annotation", "--http-stream-request-body"));

    private IgnoredFlags() {}

    /** Adds the flags to a command and its subcommands. */
    static void addTo(CommandLine command) {
        of(command.getCommandSpec()).forEach(flag -> command.getCommandSpec()
                .addOption(OptionSpec.builder(flag.names().toArray(String[]::new))
                        .type(flag.type())
                        .hidden(true)
                        .build()));
        // An alias lists its command again.
        command.getSubcommands().values().stream().distinct().forEach(IgnoredFlags::addTo);
    }

    /** Warns of those that are on the command line. */
    static void report(ParseResult parsed, Terminal terminal) {
        of(parsed.commandSpec())
                .filter(flag -> parsed.hasMatchedOption(flag.names().get(0)))
                .forEach(flag -> terminal.warning("Ignored, because " + flag.reason() + ": "
                        + flag.names().get(0)));
        parsed.subcommands().forEach(subcommand -> report(subcommand, terminal));
    }

    private static Stream<Flag> of(CommandSpec command) {
        String path = " " + command.qualifiedName();
        return ALL.stream().filter(flag -> path.endsWith(" " + flag.command()));
    }
}
