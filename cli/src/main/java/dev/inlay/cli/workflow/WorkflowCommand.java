package dev.inlay.cli.workflow;

import dev.inlay.cli.application.ApplicationCommand;
import dev.inlay.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code inlay workflow}: finds the application whose workflows its subcommands manage. */
@Command(
        name = "workflow",
        description = "Manages the workflows of an application, with -k on Kubernetes.",
        subcommands = {
            ListWorkflows.class,
            GetWorkflow.class,
            ShowHistory.class,
            ExportHistory.class,
            RunWorkflow.class,
            RaiseEvent.class,
            SuspendWorkflows.class,
            ResumeWorkflows.class,
            CancelWorkflows.class,
            TerminateWorkflows.class,
            PurgeWorkflows.class,
            RetryWorkflows.class,
            RerunWorkflow.class
        })
public final class WorkflowCommand extends ApplicationCommand {

    public WorkflowCommand(Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        super(terminal, environment, workingDirectory);
    }
}
