package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Declares workflows and activities in the application's contract, and has their readers. Version 1 of a workflow is the entry {@code Order}, and
 * version 2 {@code Order@2}, since both can be deployed together. Their signals are {@code Order.approve} and {@code Order@2.approve}. Thread-safe.
 */
public final class WorkflowContracts {

    private record ValueKey(WorkflowClass workflow, Class<?> type) {}

    /** Filled before it is published. Each class has handlers of its own, also for an inherited method. */
    private record Readers(
            Map<WorkflowClass.Handler, SignatureReader> handlers,
            Map<String, SignatureReader> activities,
            Map<ValueKey, ContractReader> values) {

        Readers() {
            this(new IdentityHashMap<>(), new HashMap<>(), new HashMap<>());
        }
    }

    private final Contracts contracts;
    private final JsonCodec codec;
    private volatile Readers readers = new Readers();

    public WorkflowContracts(Contracts contracts, JsonCodec codec) {
        this.contracts = contracts;
        this.codec = codec;
    }

    /** @param activities those that have beans */
    void declare(List<WorkflowClass> workflows, List<ActivityMethod> activities) {
        Readers all = new Readers();
        for (WorkflowClass workflow : workflows) {
            Stream<String> former = workflows.stream()
                    .filter(version -> version.name().equals(workflow.name()))
                    .flatMap(version -> version.storedName().former().stream());
            String suffix = workflow.version() == 1 ? "" : "@" + workflow.version();
            declare(
                    workflow,
                    Stream.concat(Stream.of(workflow.name()), former)
                            .map(name -> name + suffix)
                            .toList(),
                    all);
        }
        for (ActivityMethod activity : activities) {
            StoredName name = activity.storedName();
            if (!activity.signature().isSetter()) {
                Declaration declaration =
                        Declaration.of(WorkKind.ACTIVITY, name.declared()).withFormerNames(name.former());
                all.activities().put(name.declared(), declare(declaration, activity.signature()));
            }
        }
        readers = all;
    }

    /** @param names of its entry, beginning with the current one */
    private void declare(WorkflowClass workflow, List<String> names, Readers all) {
        for (WorkflowClass.Handler handler : workflow.handlers().toList()) {
            if (handler.kind() == Run.class) {
                Declaration run =
                        Declaration.of(WorkKind.WORKFLOW, names.get(0)).withFormerNames(names);
                all.handlers().put(handler, declare(run, handler.signature()));
            } else if (handler.kind() != Query.class) {
                WorkKind kind = handler.kind() == Signal.class ? WorkKind.SIGNAL : WorkKind.UPDATE;
                StoredName name = handler.storedName();
                all.handlers()
                        .put(
                                handler,
                                declare(member(kind, names, name.declared(), name.former()), handler.signature()));
            }
        }
        for (Class<?> type : OnceTypes.of(workflow.type())) {
            Declaration value = member(WorkKind.WORKFLOW_VALUE, names, type.getSimpleName(), List.of());
            all.values().put(new ValueKey(workflow, type), contracts.declare(value.withValue(type), codec));
        }
    }

    private static Declaration member(WorkKind kind, List<String> owners, String name, List<String> former) {
        List<String> all = new ArrayList<>();
        for (String owner : owners) {
            all.add(owner + "." + name);
            former.forEach(each -> all.add(owner + "." + each));
        }
        return Declaration.of(kind, all.get(0)).withFormerNames(all);
    }

    private SignatureReader declare(Declaration named, Signature signature) {
        Declaration declaration =
                named.withParameters(signature.method(), signature.parameters()).withValue(signature.result());
        return new SignatureReader(signature, contracts.declare(declaration, codec));
    }

    /** For a handler of a hosted class. */
    public SignatureReader readerOf(WorkflowClass.Handler handler) {
        SignatureReader reader = readers.handlers().get(handler);
        return reader == null ? SignatureReader.undeclared(handler.signature()) : reader;
    }

    /** For an activity of this application. An interface may describe it with other types, which the bean's entry says nothing about. */
    public SignatureReader readerOf(ActivityMethod activity) {
        SignatureReader reader = readers.activities().get(activity.storedName().declared());
        return reader != null && reader.signature().hasTypesOf(activity.signature())
                ? reader
                : SignatureReader.undeclared(activity.signature());
    }

    /**
     * For a stored value of {@code once}. It has no stamp, and so is compared with all versions of its type. May block.
     *
     * @throws NotUnderstoodException if it would be misread
     */
    public void checkValue(WorkflowClass workflow, Class<?> type, byte[] json) {
        ContractReader reader = readers.values().get(new ValueKey(workflow, type));
        if (reader != null) {
            SignatureReader.await(reader.value(null, json));
        }
    }
}
