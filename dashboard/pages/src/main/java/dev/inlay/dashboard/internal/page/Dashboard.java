package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.time.TimeSource;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The list of pages. */
public final class Dashboard {

    private Dashboard() {}

    /** Creates all pages for a server of their own. */
    public static PageRoutes routes(Fleet fleet, RuntimeApi api, TraceStore traces, TimeSource time) {
        return create(fleet, api, traces, null, time);
    }

    /** Creates all pages for any path of the one application that they show. */
    public static PageRoutes embedded(Fleet fleet, RuntimeApi api, TimeSource time) {
        return create(fleet, api, new TraceStore(0), new CommandRelay(api), time);
    }

    private static PageRoutes create(
            Fleet fleet, RuntimeApi api, TraceStore traces, @Nullable CommandRelay commands, TimeSource time) {
        ObjectMapper json = new ObjectMapper()
                .registerModule(new JavaTimeModule())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
        RuntimeReader runtimes = new RuntimeReader(api, json);
        ApplicationApi applications = new ApplicationApi(fleet, api, json);
        ZoneId zone = ZoneId.systemDefault();
        Texts texts = new Texts(zone, time);
        WorkCheckCache work = new WorkCheckCache(
                (viewer, app) -> new WorkChecks(applications, texts, viewer, app, time.now()).run(), time);
        OverviewPage overview = new OverviewPage(fleet, work, time);
        ApplicationPage application = new ApplicationPage(fleet, runtimes, time);
        TracePages tracePages = new TracePages(traces);
        LogPage logPage = new LogPage(fleet);
        SearchPage search = new SearchPage(fleet, traces);
        StateBrowser state = new StateBrowser(fleet, api, json);
        ActorPage actors = new ActorPage(fleet, runtimes);
        ComponentPages components = new ComponentPages(fleet, runtimes);
        TopicPage topics = new TopicPage(fleet, runtimes);
        WorkflowApi workflows = new WorkflowApi(applications);
        OutboxPage outbox = new OutboxPage(applications);
        List<Page> pages = List.of(
                new Page("/overview", "overview", parameters -> overview.model(parameters.viewer())),
                new Page("/applications/{id}", "application", application::model),
                new Page(
                        "/applications",
                        "applications",
                        parameters -> Mono.fromSupplier(() -> overview.applications(parameters.viewer()))),
                new Page("/actors", "actors", actors::model),
                new Page("/components", "components", components::list),
                new Page("/components/{id}", "component", components::find),
                new Page(
                        "/control-plane",
                        "control-plane",
                        parameters -> parameters
                                .viewer()
                                .controlPlane()
                                .switchIfEmpty(Mono.error(() ->
                                        new Page.NotFoundException("There is a control plane on Kubernetes only.")))),
                new Page("/search", "search", parameters -> Mono.fromSupplier(() -> search.model(parameters))),
                Page.ofList(JobListPage.PATH, "jobs", new JobListPage(applications)::model),
                new Page(JobPage.PATH, "job", new JobPage(applications, time)::model),
                new Page(JobRunPage.PATH, "job-run", new JobRunPage(applications)::model),
                new Page(QueuePage.PATH, "queues", new QueuePage(applications)::model),
                Page.ofList(OutboxPage.PATH, "outbox", outbox::model),
                new Page("/state", "state", state::model),
                new Page(TopicPage.PATH, "topics", parameters -> topics.model(parameters.viewer())),
                Page.ofList(WorkflowListPage.PATH, "workflows", new WorkflowListPage(workflows, time, zone)::model),
                new Page(WorkflowPage.PATH, "workflow", new WorkflowPage(workflows, traces, time)::model),
                new Page("/traces", "traces", parameters -> Mono.fromSupplier(() -> tracePages.find(parameters))),
                new Page(
                        "/traces/{id}",
                        "trace",
                        parameters ->
                                Mono.fromSupplier(() -> tracePages.find(parameters.raw("id"), parameters.viewer()))),
                new Page("/logs", "logs", parameters -> Mono.fromSupplier(() -> logPage.model(parameters))));
        return new PageRoutes(
                pages,
                List.of(
                        new Form("/state", "state", state::change),
                        new Form(TopicPage.PATH, "topics", topics::change),
                        new Form(WorkflowPage.PATH, "message", new WorkflowForm(workflows, json)::submit),
                        new Form(JobListPage.PATH, "message", new JobForm(applications)::submit),
                        new Form(OutboxPage.PATH, "message", outbox::change),
                        new Form(ControlForm.PATH, "message", ControlForm::submit)),
                new PageRenderer(new Templates(json, texts, new AvailablePages(fleet, api)::entries), json),
                commands,
                time);
    }
}
