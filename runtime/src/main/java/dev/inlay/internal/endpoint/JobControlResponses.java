package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.internal.job.control.JobEntry;
import dev.inlay.internal.job.control.JobSearch;
import dev.inlay.internal.job.control.MethodSummary;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The JSON of the methods, states and runs of jobs. */
final class JobControlResponses {

    interface Writer<T> {
        void write(JsonGenerator json, T value) throws IOException;
    }

    private JobControlResponses() {}

    static Mono<InvokeResponse> runs(Flux<JobRun> runs) {
        return list("runs", runs, JobControlResponses::writeRun);
    }

    static <T> Mono<InvokeResponse> list(String field, Flux<T> elements, Writer<T> writer) {
        return elements.collectList().map(found -> object(found, (json, all) -> writeArray(json, field, all, writer)));
    }

    static <T> InvokeResponse object(T value, Writer<T> fields) {
        return Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            fields.write(json, value);
            json.writeEndObject();
        }));
    }

    static void writeStatus(JsonGenerator json, JobStatus status) throws IOException {
        json.writeStringField("name", status.name());
        json.writeStringField("method", status.method());
        json.writeStringField("state", status.state().name());
        json.writeStringField("nextTime", status.nextTime().toString());
        json.writeNumberField("failedAttempts", status.failedAttempts());
    }

    static void writeMethod(JsonGenerator json, JobMethodStatus method) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", method.name());
        json.writeBooleanField("paused", method.paused());
        json.writeNumberField("backlog", method.backlog());
        json.writeNumberField("running", method.running());
        if (method.lastSuccess() != null) {
            json.writeStringField("lastSuccessTime", method.lastSuccess().toString());
        }
        json.writeEndObject();
    }

    static void writeRun(JsonGenerator json, JobRun run) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", run.id());
        json.writeStringField("job", run.job());
        json.writeStringField("method", run.method());
        json.writeStringField("state", run.state().name());
        json.writeNumberField("attempt", run.attempt());
        json.writeStringField("dueTime", run.due().toString());
        json.writeStringField("startTime", run.started().toString());
        json.writeNumberField("durationMillis", run.duration().toMillis());
        json.writeStringField("instance", run.instance());
        JobRun.Progress progress = run.progress();
        if (progress != null) {
            json.writeObjectFieldStart("progress");
            json.writeNumberField("done", progress.done());
            json.writeNumberField("total", progress.total());
            json.writeStringField("message", progress.message());
            json.writeEndObject();
        }
        if (run.failure() != null) {
            json.writeStringField("failure", run.failure());
        }
        if (!run.log().isEmpty()) {
            json.writeArrayFieldStart("log");
            for (JobRun.LogLine line : run.log()) {
                json.writeStartObject();
                json.writeStringField("time", line.time().toString());
                json.writeStringField("level", line.level().name());
                json.writeStringField("message", line.message());
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    static void writeSummary(JsonGenerator json, MethodSummary method) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", method.name());
        json.writeBooleanField("paused", method.paused());
        json.writeNumberField("backlog", method.backlog());
        if (method.waitingSince() != null) {
            json.writeStringField("waitingSinceTime", method.waitingSince().toString());
        }
        json.writeNumberField("running", method.running());
        json.writeBooleanField("retrying", method.isRetrying());
        writeArray(json, "jobs", method.jobs(), JobControlResponses::writeEntry);
        writeArray(json, "runs", method.runs(), JobControlResponses::writeRun);
        json.writeEndObject();
    }

    static void writePage(JsonGenerator json, JobSearch.Page page) throws IOException {
        writeArray(json, "jobs", page.jobs(), JobControlResponses::writeEntry);
        if (!page.next().isEmpty()) {
            json.writeStringField("nextPageToken", page.next());
        }
    }

    private static void writeEntry(JsonGenerator json, JobEntry job) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", job.name());
        if (!job.schedule().isEmpty()) {
            json.writeStringField("schedule", job.schedule());
        }
        if (job.repeats() != null) {
            json.writeNumberField("repeats", job.repeats());
        }
        json.writeStringField("state", job.state().name());
        json.writeStringField("nextTime", job.nextTime().toString());
        json.writeNumberField("failedAttempts", job.failedAttempts());
        if (job.pausedMethod() != null) {
            json.writeStringField("pausedMethod", job.pausedMethod());
        }
        if (job.isDeclared()) {
            json.writeBooleanField("declared", true);
        }
        json.writeEndObject();
    }

    private static <T> void writeArray(JsonGenerator json, String field, List<T> elements, Writer<T> writer)
            throws IOException {
        json.writeArrayFieldStart(field);
        for (T element : elements) {
            writer.write(json, element);
        }
        json.writeEndArray();
    }
}
