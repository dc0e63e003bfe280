package dev.inlay.cli;

import dev.inlay.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** A command of Dapr for a feature that Inlay lacks. Whatever its arguments are, it says so, and what to do. */
@Command(hidden = true)
final class UnsupportedCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final String message;

    @Option(names = {"-h", "--help"})
    @SuppressWarnings("UnusedVariable") // the message is the help
    private boolean isHelpRequested;

    @Unmatched
    @SuppressWarnings("UnusedVariable") // makes picocli accept all arguments
    private List<String> arguments = new ArrayList<>();

    private UnsupportedCommand(Terminal terminal, String message) {
        this.terminal = terminal;
        this.message = message;
    }

    static UnsupportedCommand mcpServers(Terminal terminal) {
        return new UnsupportedCommand(
                terminal,
                "Inlay has no MCPServer resources. Call an MCP server by service invocation, or use Dapr's sidecar and"
                        + " dapr mcpservers");
    }

    @Override
    public Integer call() {
        terminal.failure(message);
        return 1;
    }
}
