package dev.inlay.internal.job.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResult;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResultStatus;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fields that Inlay adds to Dapr's messages. Their numbers are far from Dapr's, whose programs ignore them: for its scheduler, an
 * undelivered trigger is a failed one.
 */
public final class ExtraFields {

    private static final int REASON = 1000;
    private static final int UNDELIVERED = 1001;
    private static final int LAST_ATTEMPT = 1002;
    private static final int RETRY = 1003;

    /** Is sent with {@link #UNDELIVERED}. */
    private static final int DECLINED = 1004;

    /** Is sent with a success, which is what status 404 means for Dapr's scheduler. */
    private static final int NOT_FOUND = 1005;

    private static final int INSTANCE = 1006;
    private static final int METHODS = 1007;
    private static final int ATTEMPT = 1008;

    /** The back-off that a method has chosen, in milliseconds; negative for no retry. */
    private static final int RETRY_DELAY = 1009;

    /** Is sent with {@link #UNDELIVERED}. */
    private static final int RETURNED = 1010;

    private static final int STACK_TRACE = 1020;

    /** The parts of an {@link TriggerOutcome.FailedTask}. */
    private static final int TASK_TYPE = 1021;

    private static final int TASK_VALUE = 1022;
    private static final int TASK_FOLLOWED = 1023;

    /** Takes the place of the reason and the stack trace, so that a scheduler that does not know it stores neither. */
    private static final int ENCRYPTED_REPORT = 1024;

    /** In a stored job. */
    private static final int ZONE = 1025;

    /** Above the size of the longest reason and stack trace in base64. */
    private static final int MAX_ENCRYPTED_REPORT = 40_000;

    /** Larger data go back to the scheduler only for a known follower. A result that is too large would repeat the attempt forever. */
    private static final int MAX_PRECAUTION_BYTES = 1 << 20;

    private static final Field TRUE = Field.newBuilder().addVarint(1).build();
    private static final UnknownFieldSet IS_LAST_ATTEMPT =
            UnknownFieldSet.newBuilder().addField(LAST_ATTEMPT, TRUE).build();
    private static final UnknownFieldSet IS_RETRY =
            UnknownFieldSet.newBuilder().addField(RETRY, TRUE).build();

    private ExtraFields() {}

    public static WatchJobsRequestResult result(long id, TriggerOutcome outcome) {
        WatchJobsRequestResult.Builder result =
                WatchJobsRequestResult.newBuilder().setId(id);
        if (outcome.kind() == TriggerOutcome.Kind.NOT_FOUND) {
            result.setUnknownFields(
                    UnknownFieldSet.newBuilder().addField(NOT_FOUND, TRUE).build());
        }
        if (outcome.isDelivered()) {
            return result.setStatus(WatchJobsRequestResultStatus.SUCCESS).build();
        }
        String encrypted = outcome.encryptedReport();
        UnknownFieldSet.Builder fields = encrypted == null
                ? reason(outcome.reason()).toBuilder()
                : UnknownFieldSet.newBuilder().addField(ENCRYPTED_REPORT, text(encrypted));
        if (!outcome.isAttempt()) {
            fields.addField(UNDELIVERED, TRUE);
        }
        if (outcome.kind() == TriggerOutcome.Kind.DECLINED) {
            fields.addField(DECLINED, TRUE);
        }
        if (outcome.kind() == TriggerOutcome.Kind.RETURNED) {
            fields.addField(RETURNED, TRUE);
        }
        if (encrypted == null && !outcome.stackTrace().isEmpty()) {
            fields.addField(STACK_TRACE, text(outcome.stackTrace()));
        }
        TriggerOutcome.FailedTask task = outcome.task();
        if (task != null && (task.isFollowed() || task.data().value().length <= MAX_PRECAUTION_BYTES)) {
            fields.addField(TASK_TYPE, text(task.data().type()));
            fields.addField(
                    TASK_VALUE,
                    Field.newBuilder()
                            .addLengthDelimited(
                                    UnsafeByteOperations.unsafeWrap(task.data().value()))
                            .build());
            if (task.isFollowed()) {
                fields.addField(TASK_FOLLOWED, TRUE);
            }
        }
        TriggerOutcome.RetryDecision retry = outcome.retry();
        if (retry != null) {
            Duration delay = retry.delay();
            fields.addField(
                    RETRY_DELAY,
                    Field.newBuilder()
                            .addVarint(delay == null ? -1 : delay.toMillis())
                            .build());
        }
        return result.setStatus(WatchJobsRequestResultStatus.FAILED)
                .setUnknownFields(fields.build())
                .build();
    }

    public static TriggerOutcome outcome(WatchJobsRequestResult result) {
        TriggerOutcome outcome = plainOutcome(result);
        String encrypted = textOf(result, ENCRYPTED_REPORT);
        return encrypted.isEmpty() || encrypted.length() > MAX_ENCRYPTED_REPORT
                ? outcome
                : outcome.withEncryptedReport(encrypted);
    }

    private static TriggerOutcome plainOutcome(WatchJobsRequestResult result) {
        if (result.getStatus() == WatchJobsRequestResultStatus.SUCCESS) {
            return result.getUnknownFields().hasField(NOT_FOUND) ? TriggerOutcome.NOT_FOUND : TriggerOutcome.SUCCEEDED;
        }
        if (result.getUnknownFields().hasField(RETURNED)) {
            return TriggerOutcome.returned(taskOf(result));
        }
        List<Long> delay = result.getUnknownFields().getField(RETRY_DELAY).getVarintList();
        if (!delay.isEmpty()) {
            return new TriggerOutcome(
                    TriggerOutcome.Kind.FAILED,
                    reasonOf(result),
                    new TriggerOutcome.RetryDecision(delay.get(0) < 0 ? null : Duration.ofMillis(delay.get(0))),
                    textOf(result, STACK_TRACE),
                    taskOf(result));
        }
        if (result.getUnknownFields().hasField(DECLINED)) {
            return TriggerOutcome.declined(reasonOf(result));
        }
        return result.getUnknownFields().hasField(UNDELIVERED)
                ? TriggerOutcome.undelivered(reasonOf(result))
                : new TriggerOutcome(
                        TriggerOutcome.Kind.FAILED,
                        reasonOf(result),
                        null,
                        textOf(result, STACK_TRACE),
                        taskOf(result));
    }

    private static TriggerOutcome.@Nullable FailedTask taskOf(WatchJobsRequestResult result) {
        List<ByteString> value = result.getUnknownFields().getField(TASK_VALUE).getLengthDelimitedList();
        return value.isEmpty()
                ? null
                : new TriggerOutcome.FailedTask(
                        new JobData(textOf(result, TASK_TYPE), value.get(0).toByteArray()),
                        result.getUnknownFields().hasField(TASK_FOLLOWED));
    }

    /** Tells the scheduler which streams belong to one instance, so that it offers a job to that instance only once. */
    public static WatchJobsRequest withInstance(WatchJobsRequest initial, long instance) {
        Field number = Field.newBuilder().addFixed64(instance).build();
        return initial.toBuilder()
                .mergeUnknownFields(
                        UnknownFieldSet.newBuilder().addField(INSTANCE, number).build())
                .build();
    }

    /** 0 if the message has none. */
    public static long instanceOf(WatchJobsRequest initial) {
        List<Long> values = initial.getUnknownFields().getField(INSTANCE).getFixed64List();
        return values.isEmpty() ? 0 : values.get(0);
    }

    /** The field that says why a trigger has failed. The scheduler stores it, too. */
    public static UnknownFieldSet reason(String reason) {
        return UnknownFieldSet.newBuilder().addField(REASON, text(reason)).build();
    }

    /** The field that keeps the time zone in which a job was created. */
    public static UnknownFieldSet zone(ZoneId zone) {
        return UnknownFieldSet.newBuilder().addField(ZONE, text(zone.getId())).build();
    }

    /** Null if the stored job has none. */
    public static @Nullable ZoneId zoneOf(Message job) {
        String id = textOf(job, ZONE);
        return id.isEmpty() ? null : ZoneId.of(id);
    }

    private static Field text(String text) {
        return Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
    }

    /** Empty if the message has none. */
    public static String reasonOf(Message message) {
        return textOf(message, REASON);
    }

    private static String textOf(Message message, int field) {
        List<ByteString> values = message.getUnknownFields().getField(field).getLengthDelimitedList();
        return values.isEmpty() ? "" : values.get(0).toStringUtf8();
    }

    /** Tells the runtime that a failure will not be retried, so that the application's log says so. */
    public static void markLastAttempt(WatchJobsResponse.Builder trigger) {
        trigger.mergeUnknownFields(IS_LAST_ATTEMPT);
    }

    public static boolean isLastAttempt(WatchJobsResponse trigger) {
        return trigger.getUnknownFields().hasField(LAST_ATTEMPT);
    }

    /** Tells the runtime that this is a failed trigger that is delivered again, which must not cancel the job with its name. */
    public static void markRetry(WatchJobsResponse.Builder trigger) {
        trigger.mergeUnknownFields(IS_RETRY);
    }

    public static boolean isRetry(WatchJobsResponse trigger) {
        return trigger.getUnknownFields().hasField(RETRY);
    }

    /** Adds the job methods of an instance, each as JSON. */
    public static WatchJobsRequest withMethods(WatchJobsRequest initial, List<MethodOffer> methods) {
        Field.Builder all = Field.newBuilder();
        methods.forEach(method -> all.addLengthDelimited(ByteString.copyFromUtf8(SchedulerDocuments.encode(method))));
        return initial.toBuilder()
                .mergeUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(METHODS, all.build())
                        .build())
                .build();
    }

    public static List<MethodOffer> methodsOf(WatchJobsRequest initial) {
        return initial.getUnknownFields().getField(METHODS).getLengthDelimitedList().stream()
                .map(json -> SchedulerDocuments.decode("methods", json.toStringUtf8(), MethodOffer.class))
                .toList();
    }

    public static void setAttempt(WatchJobsResponse.Builder trigger, TriggerAttempt attempt) {
        Field numbers = Field.newBuilder()
                .addVarint(attempt.generation())
                .addVarint(attempt.created())
                .addVarint(attempt.triggered())
                .addVarint(attempt.number())
                .addVarint(Micros.of(attempt.due()))
                .build();
        trigger.mergeUnknownFields(
                UnknownFieldSet.newBuilder().addField(ATTEMPT, numbers).build());
    }

    public static @Nullable TriggerAttempt attemptOf(WatchJobsResponse trigger) {
        Iterator<Long> numbers =
                trigger.getUnknownFields().getField(ATTEMPT).getVarintList().iterator();
        return numbers.hasNext()
                ? new TriggerAttempt(
                        numbers.next(),
                        numbers.next(),
                        numbers.next().intValue(),
                        numbers.next().intValue(),
                        Micros.toInstant(numbers.next()))
                : null;
    }
}
