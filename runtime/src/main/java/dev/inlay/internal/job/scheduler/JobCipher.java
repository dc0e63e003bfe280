package dev.inlay.internal.job.scheduler;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.control.RunReport;
import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.FailureReport;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.job.JobRun;
import dev.inlay.scheduler.JobSchedulerException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encrypts the parts of jobs and runs that can have the application's data: arguments, context, exceptions, logs and progress. Names,
 * keys, labels and times stay plain, because the scheduler finds and orders jobs by them.
 */
record JobCipher(Keyring keys) {

    private static final Pattern ENCRYPTED_STRING = Pattern.compile("(?<!\\\\)\"(" + Ciphertext.PATTERN + ")\"");

    /** @throws JobSchedulerException for plain data that could not be told from encrypted ones */
    JobSpec encrypt(JobSpec job) {
        String name = job.key().name();
        byte[] value = job.data().value();
        if (!keys.encrypts() || ReservedJobs.contains(name)) {
            if (Ciphertext.withFingerprint(value) != null) {
                throw new JobSchedulerException(
                        JobSchedulerException.Reason.INVALID,
                        "the data of the job have the form of Inlay's encrypted values (cure: send them as a JSON string)",
                        null);
            }
            return job;
        }
        // The scheduler compares the arguments of a task with those of its duplicate.
        byte[] encrypted = TaskNames.hasKey(name) ? keys.encryptRepeatably(name, value) : keys.encrypt(value);
        return withData(job, new JobData(withEncryptedContext(job.data().type()), encrypted));
    }

    JobSpec decrypt(JobSpec job) {
        return withData(job, decrypt(job.data()));
    }

    JobData decrypt(JobData data) {
        return new JobData(withPlainContext(data.type()), keys.decrypt(data.value()));
    }

    private static JobSpec withData(JobSpec job, JobData data) {
        return new JobSpec(
                job.key(), job.schedule(), job.dueTime(), job.ttl(), job.repeats(), data, job.failurePolicy());
    }

    TriggerOutcome encrypt(TriggerOutcome failure) {
        return failure.withEncryptedReport(
                new FailureReport(keys.encrypt(failure.reason()), keys.encrypt(failure.stackTrace())).text());
    }

    /** Leaves what no key fits as it is stored, so that the list is complete. */
    FailedTrigger readable(FailedTrigger trigger) {
        byte[] stored = trigger.data().value();
        byte[] value = keys.decryptIfPossible(stored);
        return new FailedTrigger(
                trigger.id(),
                trigger.key(),
                trigger.due(),
                trigger.failed(),
                trigger.attempts(),
                keys.decryptIfPossible(trigger.reason()),
                stored.length == 0 ? trigger.dataBytes() : value.length,
                new JobData(trigger.data().type(), value));
    }

    RunReport encrypt(RunReport report) {
        RunReport.Active active = report.active();
        return new RunReport(
                report.instance(),
                active == null
                        ? null
                        : new RunReport.Active(
                                mapValues(active.running(), this::encrypt), active.waiting(), encrypt(active.texts())),
                report.ended().stream().map(this::encrypt).toList(),
                encrypt(report.texts()),
                report.limits(),
                report.isFirst());
    }

    private Map<String, TaskText> encrypt(Map<String, TaskText> texts) {
        return mapValues(texts, text -> text.mapArguments(keys::encrypt));
    }

    private JobRun encrypt(JobRun run) {
        JobRun.Progress progress = run.progress();
        String failure = run.failure();
        return new JobRun(
                run.id(),
                run.job(),
                run.method(),
                run.state(),
                run.attempt(),
                run.due(),
                run.started(),
                run.duration(),
                run.instance(),
                progress == null
                        ? null
                        : new JobRun.Progress(progress.done(), progress.total(), keys.encrypt(progress.message())),
                failure == null ? null : keys.encrypt(failure),
                run.log().stream()
                        .map(line -> new JobRun.LogLine(line.time(), line.level(), keys.encrypt(line.message())))
                        .toList());
    }

    private static <T> Map<String, T> mapValues(Map<String, T> map, UnaryOperator<T> change) {
        Map<String, T> changed = new HashMap<>(map);
        changed.replaceAll((_, value) -> change.apply(value));
        return changed;
    }

    /** Decrypts the texts in a reply of the scheduler. Each reply is JSON in the control plane's protocol, so one function serves all types. */
    <A> A readable(A reply, Class<A> type) {
        JsonCodec json = JsonCodec.standard();
        Matcher texts = ENCRYPTED_STRING.matcher(new String(json.encode(reply), StandardCharsets.UTF_8));
        if (!texts.find()) {
            return reply;
        }
        String plain = texts.replaceAll(text -> Matcher.quoteReplacement(
                new String(json.encode(keys.decryptIfPossible(text.group(1))), StandardCharsets.UTF_8)));
        return Objects.requireNonNull(json.decode(plain.getBytes(StandardCharsets.UTF_8), type));
    }

    /** The rest of the envelope stays plain, because the scheduler reads it. */
    private String withEncryptedContext(String type) {
        TaskEnvelope envelope = keys.encrypts() ? EnvelopeCodec.decode(type) : TaskEnvelope.NONE;
        return envelope.context().isEmpty()
                ? type
                : EnvelopeCodec.encode(
                        envelope.withContext(Map.of(), keys.encrypt(SchedulerDocuments.encode(envelope.context()))));
    }

    private String withPlainContext(String type) {
        TaskEnvelope envelope = EnvelopeCodec.decodeBeginning(type);
        String encrypted = envelope.encryptedContext();
        if (encrypted == null) {
            return type;
        }
        Map<String, String> context = new LinkedHashMap<>();
        Map<?, ?> entries = SchedulerDocuments.decode("context", keys.decrypt(encrypted), Map.class);
        entries.forEach((name, value) -> context.put(String.valueOf(name), String.valueOf(value)));
        return EnvelopeCodec.encode(envelope.withContext(context, null));
    }
}
