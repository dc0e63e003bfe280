package dev.inlay.workflow.internal.typed.executor;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.internal.NeutralJson;
import dev.inlay.workflow.internal.core.Run;
import dev.inlay.workflow.internal.typed.declaration.InheritedType;
import dev.inlay.workflow.internal.typed.declaration.Values;
import dev.inlay.workflow.internal.typed.declaration.Values.Use;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The {@link Values} of one run, as its version of the executor converts them. Only for the code of the workflow. */
public final class RunCodec implements JsonCodec {

    private final Values values;
    private final ExecutorVersion version;
    private final Use use;

    RunCodec(Values values, ExecutorVersion version) {
        this(values, version, Use.ARGUMENT);
    }

    private RunCodec(Values values, ExecutorVersion version, Use use) {
        this.values = values;
        this.version = version;
        this.use = use;
    }

    /** Writes for an application; empty stands for this one. */
    JsonCodec to(String appId) {
        return values.isOwn(appId) ? this : values.plain();
    }

    /** Writes the result of a method that has run, and so refuses nothing. */
    public JsonCodec forResult() {
        return use == Use.ARGUMENT ? new RunCodec(values, version, Use.FACT) : this;
    }

    /** Writes the result of the run. Without a parent, callers in any language may rely on its format. */
    JsonCodec toCallerOf(Run run) {
        if (run.start().hasParentInstance()) {
            return values.isOwn(run.start().getParentInstance().getAppID()) ? forResult() : values.plain();
        }
        boolean isStartedByClass = run.start().getInlayNotes().hasRunCall();
        return new RunCodec(values, version, isStartedByClass ? Use.FACT : Use.OUTPUT);
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return values.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        if (!version.readsNeutralForm()) {
            return values.encode(value, type, Use.OUTPUT);
        }
        return values.encode(value, type, use == Use.ARGUMENT && !version.mayRefuseValues() ? Use.FACT : use);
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
