package dev.inlay.job;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import org.jspecify.annotations.Nullable;

/** An immutable snapshot of a scheduled job, from {@link JobClient#get} or {@link JobClient#list}. */
public final class ScheduledJob {

    private final String name;
    private final JobOptions options;
    private final byte[] data;
    private final JsonCodec json;

    /**
     * Creates a snapshot.
     *
     * @param data as JSON; empty for none
     * @param name the name of the job
     * @param options its schedule
     * @param json the codec that converts the data
     */
    public ScheduledJob(String name, JobOptions options, byte[] data, JsonCodec json) {
        this.name = name;
        this.options = options;
        this.data = data;
        this.json = json;
    }

    /** {@return the name of the job} */
    public String name() {
        return name;
    }

    /** {@return the schedule and the failure policy of the job} */
    public JobOptions options() {
        return options;
    }

    /**
     * Returns the data that the handler of the job gets.
     *
     * @param <T> the type of the data
     * @param type the type to which the stored JSON is converted
     * @return the data, or {@code null} if the job has none
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the type
     */
    public <T> @Nullable T data(Class<T> type) {
        return data(TypeRef.of(type));
    }

    /**
     * Returns the data that the handler of the job gets.
     *
     * @param <T> the type of the data
     * @param type the type to which the stored JSON is converted
     * @return the data, or {@code null} if the job has none
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the type
     */
    public <T> @Nullable T data(TypeRef<T> type) {
        return data.length == 0 ? null : json.decode(data, type.type());
    }

    @Override
    public String toString() {
        return name + " " + options;
    }
}
