package dev.inlay.workflow.internal.typed;

import dev.inlay.codec.JsonCodec;
import dev.inlay.workflow.internal.core.Run;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The {@link Values} of one run, as its version of the executor converts them. Only for the code of the workflow. */
final class RunCodec implements JsonCodec {

    private final Values values;
    private final ExecutorVersion version;
    private final boolean avoidsAdditions;

    RunCodec(Values values, ExecutorVersion version) {
        this(values, version, false);
    }

    private RunCodec(Values values, ExecutorVersion version, boolean avoidsAdditions) {
        this.values = values;
        this.version = version;
        this.avoidsAdditions = avoidsAdditions;
    }

    /** Writes for an application; empty stands for this one. */
    JsonCodec to(String appId) {
        return values.isOwn(appId) ? this : values.plain();
    }

    /** Writes the result of the run. Without a parent, callers in any language may rely on its format. */
    JsonCodec toCallerOf(Run run) {
        return run.start().hasParentInstance()
                ? to(run.start().getParentInstance().getAppID())
                : new RunCodec(values, version, !values.isStrict());
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return values.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return avoidsAdditions
                ? values.encodePlainlyIfReadable(value, type)
                : values.encode(value, type, version.mayRefuseValues());
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return Values.isScalar(type) ? values.decode(json, type) : version.read(json, type, values);
    }
}
