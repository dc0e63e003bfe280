package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.StringValue;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.util.function.Predicate;

/** Blocking calls of the workflows of a runtime. */
record WorkflowCalls(Workflows client) {

    WorkflowCalls(ManagedRuntime runtime) {
        this(runtime.client(LazyWorkflows.class).engine().client());
    }

    static CreateInstanceRequest request(String name, String id, String input) {
        return CreateInstanceRequest.newBuilder()
                .setName(name)
                .setInstanceId(id)
                .setInput(StringValue.of(input))
                .build();
    }

    void start(String name, String id, String input) {
        client.start(request(name, id, input)).block(LIMIT);
    }

    void raise(String id, String name, String input) {
        client.raise(
                        id,
                        EventRaisedEvent.newBuilder()
                                .setName(name)
                                .setInput(StringValue.of(input))
                                .build())
                .block(LIMIT);
    }

    WorkflowMetadata await(String id, Predicate<WorkflowMetadata> condition) {
        return requireNonNull(client.await(id, condition).block(LIMIT));
    }

    String output(String id) {
        return await(id, Workflows::hasEnded).getOutput().getValue();
    }
}
