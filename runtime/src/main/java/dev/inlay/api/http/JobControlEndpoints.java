package dev.inlay.api.http;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.api.ApiBackend;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.internal.control.RunQuery;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An addition to Dapr's API: the methods, pauses and runs of jobs. The routes begin with {@code jobs}, so the same API rules apply. */
final class JobControlEndpoints implements HttpBlock {

    /** The dash keeps these routes apart from those of a job. */
    private static final String ALL = "v1.0-alpha1/jobs/-";

    private static final String ONE = "v1.0-alpha1/jobs/{name}";
    private static final int DEFAULT_LIMIT = 20;

    private final ApiBackend backend;

    private interface Writer<T> {
        void write(JsonGenerator json, T value) throws IOException;
    }

    JobControlEndpoints(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                route(
                        "ListJobMethods",
                        "GET",
                        ALL + "/methods",
                        call -> list("methods", jobs().methods(), JobControlEndpoints::writeMethod)),
                route(
                        "ListPausedJobs",
                        "GET",
                        ALL + "/paused",
                        call -> list("paused", jobs().paused(), JsonGenerator::writeString)),
                route("GetJobStatus", "GET", ONE + "/status", this::status),
                route("ListJobRuns", "GET", ONE + "/runs", call -> runs(jobs().runs(name(call), limit(call)))),
                route(
                        "ListFailedJobRuns",
                        "GET",
                        ONE + "/failed-runs",
                        call -> runs(jobs().failedRuns(name(call), limit(call)))),
                route("PauseJob", "POST", ONE + "/pause", call -> jobs().pause(name(call))
                        .thenReturn(Responses.NO_CONTENT)),
                route("ResumeJob", "POST", ONE + "/resume", call -> jobs().resume(name(call))
                        .thenReturn(Responses.NO_CONTENT)),
                route("RunJob", "POST", ONE + "/run", call -> found(jobs().runNow(name(call)))),
                route("CancelJob", "POST", ONE + "/cancel", call -> found(jobs().cancel(name(call)))));
    }

    private static Route route(String name, String verb, String pattern, Function<Call, Mono<InvokeResponse>> answer) {
        return Route.of(name, verb, pattern, call -> {
            call.request().body().release();
            return answer.apply(call);
        });
    }

    private JobClient jobs() {
        return backend.client(JobClient.class);
    }

    private static String name(Call call) {
        return call.parameter("name");
    }

    private static int limit(Call call) {
        int limit = call.limit(DEFAULT_LIMIT);
        if (limit > RunQuery.MAX_LIMIT) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST, "limit is " + limit + " (expected: at most " + RunQuery.MAX_LIMIT + ")");
        }
        return limit;
    }

    private Mono<InvokeResponse> status(Call call) {
        return jobs().status(name(call))
                .map(status -> object(status, JobControlEndpoints::writeStatus))
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    private static Mono<InvokeResponse> found(Mono<Boolean> change) {
        return change.map(result -> object(result, (json, found) -> json.writeBooleanField("found", found)));
    }

    private static Mono<InvokeResponse> runs(Flux<JobRun> runs) {
        return list("runs", runs, JobControlEndpoints::writeRun);
    }

    private static <T> Mono<InvokeResponse> list(String field, Flux<T> elements, Writer<T> writer) {
        return elements.collectList()
                .map(found -> object(found, (json, all) -> {
                    json.writeArrayFieldStart(field);
                    for (T element : all) {
                        writer.write(json, element);
                    }
                    json.writeEndArray();
                }));
    }

    private static <T> InvokeResponse object(T value, Writer<T> fields) {
        return Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            fields.write(json, value);
            json.writeEndObject();
        }));
    }

    private static void writeStatus(JsonGenerator json, JobStatus status) throws IOException {
        json.writeStringField("name", status.name());
        json.writeStringField("method", status.method());
        json.writeStringField("state", status.state().name());
        json.writeStringField("nextTime", status.nextTime().toString());
        json.writeNumberField("failedAttempts", status.failedAttempts());
    }

    private static void writeMethod(JsonGenerator json, JobMethodStatus method) throws IOException {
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

    private static void writeRun(JsonGenerator json, JobRun run) throws IOException {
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
}
