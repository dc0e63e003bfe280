package dev.inlay.cli.workflow;

import dev.inlay.cli.application.Format;
import dev.inlay.cli.application.JsonApi;
import dev.inlay.cli.application.UsageException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code inlay workflow history}. */
@Command(name = "history", description = "Shows the events of a workflow.")
final class ShowHistory extends Subcommand {

    @Parameters(paramLabel = "ID", description = "The instance id.")
    private String id = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "short",
            description = "One of: short, wide, json, yaml. Default: ${DEFAULT-VALUE}.")
    private Format format = Format.SHORT;

    @Override
    Action prepare() throws UsageException {
        String checked = JsonApi.segment("ID", id);
        return client -> {
            List<Map<String, Object>> rows = HistoryRows.of(
                    client.history(checked).objects("events"),
                    client.namespace(),
                    client.appId(),
                    terminal().clock().instant());
            if (rows.isEmpty() && format.isTable()) {
                terminal().out().println("The workflow '" + id + "' has not begun, so it has no events");
            } else {
                format.print(
                        terminal(),
                        format == Format.SHORT ? HistoryRows.SHORT_COLUMNS : HistoryRows.WIDE_COLUMNS,
                        rows);
            }
            return 0;
        };
    }
}
