package dev.inlay.internal.workflow.activation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.activation.Input.Signal;
import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The crash protocol, as the commands that each input gives. The workflow's first step calls an activity. */
class ActivationTests {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    private final List<Command> commands = new ArrayList<>();
    private Activation activation = activation("a", CommitOrder.COMMIT_FIRST);
    private long messages;

    private static Activation activation(String id, CommitOrder order) {
        Step.Rules rules = new Step.Rules("shop", "default", 1 << 20, name -> false);
        return new Activation("w", id, new Activation.Settings(rules, order, end -> Optional.empty(), run -> false));
    }

    /** Leaves out the commands that only inform. */
    private void expect(Input input, String... names) {
        List<Command> given = activation.on(input, NOW);
        commands.addAll(given);
        assertThat(given.stream().map(command -> command.getClass().getSimpleName()))
                .filteredOn(
                        name -> !Set.of("Action", "MeasureStep", "ClearStuck").contains(name))
                .containsExactly(names);
    }

    private <C extends Command> C last(Class<C> type) {
        return commands.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private Input start() {
        HistoryEvent.Builder start = Events.at(NOW);
        start.getExecutionStartedBuilder().setName("order");
        return new Input.MailboxMessage(++messages, new Request.Event(Arrival.of(start.build())));
    }

    private Input codeReplies() {
        WorkflowResponse.Builder reply = WorkflowResponse.newBuilder();
        reply.addActionsBuilder().getScheduleTaskBuilder().setName("ship");
        return new Input.CodeReplied(last(Command.RunCode.class).step(), reply.build());
    }

    private Input reminderFires() {
        return new Input.MailboxMessage(
                ++messages, new Request.Wake(last(Command.CreateReminder.class).name(), false));
    }

    private void beginFirstWrite() {
        expect(start(), "Load");
        expect(new Input.Loaded(new StoredInstance("w"), false), "RunCode");
        expect(codeReplies(), "CreateReminder");
        expect(Signal.REMINDER_CREATED, "Write");
    }

    private void commitFirstStep() {
        beginFirstWrite();
        expect(Signal.STORE_SUCCEEDED, "Perform", "Reply");
    }

    @Test
    void aReplyWithoutAWriteFollowsARead() {
        commitFirstStep();
        expect(start(), "Verify");
        expect(Signal.STORE_SUCCEEDED, "Reply");
    }

    @Test
    void aReminderThatFiresDuringPendingWorkIsAcknowledgedWhenTheNextOneExists() {
        commitFirstStep();
        String first = last(Command.CreateReminder.class).name();
        expect(reminderFires(), "CreateReminder");
        expect(Signal.REMINDER_CREATED, "Reply");
        assertThat(last(Command.CreateReminder.class).name()).isNotEqualTo(first);
    }

    @Test
    void theReminderOfAnotherActivationIsAcknowledgedAfterAnOwnOneAndAFence() {
        commitFirstStep();
        StoredInstance stored = activation.instance();
        activation = activation("b", CommitOrder.COMMIT_FIRST);

        expect(reminderFires(), "Load");
        expect(new Input.Loaded(stored, false), "CreateReminder");
        expect(Signal.REMINDER_CREATED, "Fence");
        expect(Signal.STORE_SUCCEEDED, "Perform", "Reply");
        assertThat(last(Command.Perform.class).isRecovered()).isTrue();
    }

    @Test
    void aFailedWriteRefusesEverySenderAndLeavesTheReminder() {
        beginFirstWrite();
        expect(new Input.Failed(Refusal.RETRY.exception()), "Reply");
        expect(reminderFires(), "Reply");
        assertThat(commands)
                .contains(Command.Action.CLOSE)
                .noneMatch(each -> each instanceof Command.Reply reply && reply.refusal() == null);
    }

    @Test
    void inTheOrderOfDaprdTheInboxAndTheDispatchPrecedeTheCommit() {
        activation = activation("a", CommitOrder.DISPATCH_FIRST);

        expect(start(), "Load");
        expect(new Input.Loaded(new StoredInstance("w"), false), "CreateReminder");
        expect(Signal.REMINDER_CREATED, "Write");
        expect(Signal.STORE_SUCCEEDED, "Reply", "RunCode");
        expect(codeReplies(), "Dispatch");
        expect(new Input.Dispatched(last(Command.Dispatch.class).step(), List.of()), "Write");
        expect(Signal.STORE_SUCCEEDED);
    }
}
