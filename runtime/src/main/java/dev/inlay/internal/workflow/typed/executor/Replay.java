package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.history.NewEvents;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.util.List;
import java.util.function.Function;

/** Runs the code of a workflow on a history, on the thread of the caller, and stores nothing. */
public final class Replay implements Interpreter.Engine {

    /** Ends the code, which has seen all events. */
    private static final class Stop extends RuntimeException {

        private static final long serialVersionUID = 1;

        Stop() {
            super(null, null, false, false);
        }
    }

    private final Interpreter interpreter;
    private final Function<Interpreter, String> question;
    private String answer = "";

    private Replay(
            Catalog catalog,
            WorkflowGeneration run,
            List<HistoryEvent> history,
            Function<Interpreter, String> question) {
        this.interpreter = new Interpreter(catalog, run, history, NewEvents.none(), this);
        this.question = question;
    }

    /**
     * @param question is asked where the code waits or has ended, before any of its {@code finally} blocks could change a field
     * @throws StuckException if the code does not fit the history
     */
    public static String ask(
            Catalog catalog,
            WorkflowGeneration run,
            List<HistoryEvent> history,
            Function<Interpreter, String> question) {
        Replay replay = new Replay(catalog, run, history, question);
        try (Interpreter code = replay.interpreter) {
            code.run();
            return question.apply(code);
        } catch (Stop waits) {
            return replay.answer;
        } catch (Branches.Restart again) {
            return ask(catalog, run, history, question);
        }
    }

    @Override
    public NewEvents exchange(WorkflowResponse step, boolean isBusy, int threads) {
        answer = question.apply(interpreter);
        throw new Stop();
    }
}
