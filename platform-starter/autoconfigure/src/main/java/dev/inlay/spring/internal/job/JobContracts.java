package dev.inlay.spring.internal.job;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.job.run.JobDefinition;
import java.lang.reflect.Type;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Declares job methods in the application's contract.
 *
 * @param json reads the data of named jobs
 * @param checkedJson reads the arguments of tasks
 */
record JobContracts(Contracts contracts, JsonCodec json, Supplier<JsonCodec> checkedJson) {

    /** Returns null for a method that gets no data. */
    @Nullable ContractReader declare(AnnotatedJob method, JobDefinition definition) {
        if (method.isHandler()) {
            Type data = JobMethod.of(method.method()).dataType();
            Declaration job = of(WorkKind.JOB, definition);
            return contracts.declare(data == null ? job : job.withValue(data), json);
        } else if (!definition.isDurable() || !method.scheduled().isEmpty()) {
            contracts.declare(of(WorkKind.SCHEDULE, definition), json);
            return null;
        }
        return contracts.declare(
                ofTask(method, definition, TaskArguments.of(method, checkedJson.get())), checkedJson.get());
    }

    static Declaration ofTask(AnnotatedJob method, JobDefinition definition, TaskArguments arguments) {
        return of(WorkKind.TASK, definition).withParameters(method.method().method(), arguments.types());
    }

    private static Declaration of(WorkKind kind, JobDefinition definition) {
        return Declaration.of(kind, definition.name()).withFormerNames(definition.formerNames());
    }
}
