package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** The routes for jobs. */
final class JobEndpoints implements HttpBlock {

    private final RawJobClient jobs;

    JobEndpoints(ApiBackend backend) {
        this.jobs = backend.client(RawJobClient.class);
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        for (String version : List.of("v1.0-alpha1", "v1.0")) {
            String job = version + "/jobs/{name}";
            routes.add(Route.of("ScheduleJob", "POST", job, this::schedule));
            routes.add(Route.of("DeleteJob", "DELETE", job, this::delete));
            routes.add(Route.of("GetJob", "GET", job, this::get));
        }
        routes.add(Route.of("ListJobs", "GET", "v1.0-alpha1/jobs", this::list));
        return routes;
    }

    /** An addition to Dapr's HTTP API. */
    private Mono<InvokeResponse> list(ApiCall call) {
        return BulkLimits.collect(
                        jobs.list(),
                        job -> job.data().value().length
                                + (long) job.key().name().length())
                .map(found -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("jobs");
                    for (JobSpec job : found) {
                        JobDocuments.write(json, job, jobs.nextTime(job));
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private Mono<InvokeResponse> schedule(ApiCall call) {
        return RequestBodies.bytes(call.request(), CommonError.BODY_READ)
                .map(body -> JobDocuments.read(call.parameter("name").strip(), body))
                .flatMap(request -> jobs.schedule(request.job(), request.overwrite()))
                .thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> delete(ApiCall call) {
        call.request().body().release();
        return jobs.delete(call.parameter("name")).thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> get(ApiCall call) {
        call.request().body().release();
        return jobs.get(call.parameter("name"))
                .map(job -> Responses.json(200, Json.write(json -> JobDocuments.write(json, job, null))));
    }

    @Override
    public void writeMetadata(JsonGenerator json) throws IOException {
        List<String> schedulers = jobs.schedulers();
        if (!schedulers.isEmpty()) {
            json.writeObjectFieldStart("scheduler");
            json.writeFieldName("connected_addresses");
            json.writeArray(schedulers.toArray(String[]::new), 0, schedulers.size());
            json.writeEndObject();
        }
    }
}
