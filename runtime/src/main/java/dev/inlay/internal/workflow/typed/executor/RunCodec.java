package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.NeutralJson;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.InheritedType;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.declaration.Values.Use;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The {@link Values} of one run, as its version of the executor converts them. Only for the code of the workflow. */
public final class RunCodec implements JsonCodec {

    private final Values values;
    private final ExecutorVersion version;
    private final Role role;

    private enum Role {
        ARGUMENT,
        RESULT,
        /** A result for callers in any language. */
        OUTPUT
    }

    RunCodec(Values values, ExecutorVersion version) {
        this(values, version, Role.ARGUMENT);
    }

    private RunCodec(Values values, ExecutorVersion version, Role role) {
        this.values = values;
        this.version = version;
        this.role = role;
    }

    /** Writes for an application; empty stands for this one. */
    JsonCodec to(String appId) {
        return values.isOwn(appId) ? this : values.plain();
    }

    /** Writes the result of a method. */
    public JsonCodec forResult() {
        return role == Role.ARGUMENT ? new RunCodec(values, version, Role.RESULT) : this;
    }

    /** Writes the result of the run. Without a parent, callers in any language may rely on its format. */
    JsonCodec toCallerOf(WorkflowGeneration run) {
        if (run.start().hasParentInstance()) {
            return values.isOwn(run.start().getParentInstance().getAppID()) ? forResult() : values.plain();
        }
        boolean isStartedByClass = run.start().getInlayNotes().hasRunCall();
        return new RunCodec(values, version, isStartedByClass ? Role.RESULT : Role.OUTPUT);
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return values.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        if (!version.readsNeutralForm()) {
            return values.encode(value, type, Use.STORED_OUTPUT);
        } else if (role == Role.ARGUMENT) {
            return values.encode(value, type, version.mayRefuseValues() ? Use.NEW : Use.STORED);
        } else if (!version.mayRefuseResults()) {
            return values.encode(value, type, role == Role.OUTPUT ? Use.STORED_OUTPUT : Use.STORED);
        }
        try {
            return values.encode(value, type, role == Role.OUTPUT ? Use.OUTPUT : Use.NEW);
        } catch (CodecException e) {
            throw version.refusedResult(e);
        }
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        // Version 1 would read the neutral form of an inherited List<T> as a list of two.
        if (type instanceof InheritedType && NeutralJson.valueOf(json) != null) {
            return values.decode(json, type);
        }
        return Values.isScalar(type) ? values.decode(json, type) : version.read(json, type, values);
    }
}
