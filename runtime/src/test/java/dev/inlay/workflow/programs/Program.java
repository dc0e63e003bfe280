package dev.inlay.workflow.programs;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.WorkflowFailure;
import java.util.List;
import java.util.stream.IntStream;

/** The plain Java of a program. The workflow and the model differ only in the steps. */
abstract class Program {

    abstract String call(String label, int seconds, boolean fails);

    abstract String sleep(int seconds);

    abstract String awaitSignal(int time);

    abstract String onFailure(String label);

    abstract String cleanUp(Statement block);

    abstract String uncancellable(Statement block);

    abstract String parallel(List<Statement> functions);

    String execute(Statement code) {
        return switch (code.kind()) {
            case CALL -> call(code.label(), code.number(), false);
            case FAILING_CALL -> call(code.label(), code.number(), true);
            case SLEEP -> sleep(code.number());
            case AWAIT_SIGNAL -> awaitSignal(code.number());
            case THROW -> throw new WorkflowFailure(code.label());
            case ON_FAILURE -> onFailure(code.label());
            case SEQUENCE -> code.parts().stream().map(this::execute).toList().toString();
            case LOOP ->
                IntStream.range(0, 2)
                        .mapToObj(i -> execute(code.part(0)))
                        .toList()
                        .toString();
            case IF -> execute(code.part(1 + (execute(code.part(0)).hashCode() & 1)));
            case CATCH_ACTIVITY_FAILURE -> catching(ActivityFailure.class, code);
            case CATCH_ALL -> catching(WorkflowFailure.class, code);
            case FINALLY -> withFinally(code);
            case UNCANCELLABLE -> uncancellable(code.part(0));
            case PARALLEL -> parallel(code.parts());
        };
    }

    private String catching(Class<?> type, Statement code) {
        try {
            return execute(code.part(0));
        } catch (WorkflowFailure failure) {
            if (!type.isInstance(failure)) {
                throw failure;
            }
            return failure.getMessage() + execute(code.part(1));
        }
    }

    private String withFinally(Statement code) {
        try {
            return execute(code.part(0));
        } finally {
            cleanUp(code.part(1));
        }
    }
}
