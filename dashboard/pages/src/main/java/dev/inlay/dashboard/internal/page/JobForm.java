package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Changes the jobs, methods, runs or failed triggers that a form has in its fields {@code item…}, all failed triggers, or those of one cause. */
record JobForm(ApplicationApi api) {

    private static final Logger LOG = LoggerFactory.getLogger(JobForm.class);
    private static final List<String> ACTIONS =
            List.of("run", "pause", "resume", "cancel", "delete", "retry", "discard");
    private static final List<String> OF_FAILURES = List.of("retry", "discard");

    Mono<Object> submit(PageParameters form) {
        JobApi jobs = new JobApi(api, form.viewer(), form.raw("app"));
        String action = form.text("action");
        String back = form.isSet("name")
                ? JobPage.link(jobs.app(), form.raw("name"))
                : Links.to(JobListPage.PATH, "app", jobs.app(), "view", form.text("view"), "text", form.text("text"));
        if (!ACTIONS.contains(action)) {
            return Mono.just(message(0, "The form has no action (expected: one of " + ACTIONS + ").", back));
        }
        boolean isOfFailures = OF_FAILURES.contains(action);
        if (isOfFailures && form.text("all").equals("true")) {
            return changeAllFailures(jobs, action)
                    .<Object>map(changed -> confirmed(back, action, changed))
                    .onErrorResume(error ->
                            Mono.just(new Message("Failures may remain", String.valueOf(error.getMessage()), back)));
        }
        AtomicInteger changed = new AtomicInteger();
        // Read before the first change, which removes its trigger from the list.
        Mono<FailedTriggerList> failed =
                isOfFailures ? jobs.failed(JobApi.MAX_LISTED).cache() : Mono.empty();
        return items(failed, form)
                .concatMap(item -> checkEffect(jobs, action, item)
                        .then(subject(jobs, failed, item))
                        .flatMap(subject -> change(jobs, action, item, subject)))
                .doOnNext(isChanged -> changed.addAndGet(isChanged ? 1 : 0))
                .count()
                .zipWith(
                        form.isSet("cause")
                                ? failed.map(all -> all.unlisted() > 0).defaultIfEmpty(false)
                                : Mono.just(false),
                        (selected, isLimited) -> selected > 0 && selected == changed.get()
                                ? confirmed(back, action, selected) + (isLimited ? "&limited=true" : "")
                                : message(
                                        changed.get(),
                                        selected == 0
                                                ? "Nothing is selected."
                                                : (selected - changed.get()) + " of " + selected
                                                        + " have ended or were removed in the meantime.",
                                        back))
                .onErrorResume(error -> Mono.just(message(changed.get(), String.valueOf(error.getMessage()), back)));
    }

    private Mono<Long> changeAllFailures(JobApi jobs, String action) {
        return send(jobs, action, "all failed triggers", FailedTriggerList.PATH)
                .map(answer -> answer.path("triggers").asLong());
    }

    private static String confirmed(String back, String action, long changed) {
        return action.equals("retry") ? back + "&retried=" + changed : back;
    }

    private static Flux<String> items(Mono<FailedTriggerList> failed, PageParameters form) {
        if (form.isSet("cause") && OF_FAILURES.contains(form.text("action"))) {
            return failed.flatMapIterable(all -> FailureList.matching(all, form))
                    // Not those that have failed since the page was shown.
                    .filter(trigger -> !trigger.failed().isAfter(Instant.parse(form.text("until"))))
                    .map(FailedTriggerList.Trigger::id);
        }
        return Flux.fromIterable(form.values().keySet())
                .filter(field -> field.startsWith("item"))
                .sort()
                .map(form::raw)
                .distinct();
    }

    /** For the log, which would otherwise have only the id of a failed trigger. The change does not depend on it. */
    private static Mono<String> subject(JobApi jobs, Mono<FailedTriggerList> failed, String item) {
        return failed.flatMap(newest -> Mono.justOrEmpty(newest.find(item))
                        .switchIfEmpty(
                                Mono.defer(() -> jobs.tasks().failure(item)).map(ListedTask::toTrigger)))
                .map(trigger -> trigger.actor().isEmpty()
                        ? "the job '" + trigger.name() + "'"
                        : "the reminder '" + trigger.name() + "' of " + trigger.actor())
                .map(subject -> subject.replaceAll("\\p{Cntrl}", " "))
                .onErrorComplete()
                .defaultIfEmpty("a job");
    }

    /** Refuses a change that would succeed without the effect that its button promises. */
    private static Mono<?> checkEffect(JobApi jobs, String action, String item) {
        return !List.of("delete", "resume", "run").contains(action)
                ? Mono.empty()
                : jobs.find(item).doOnNext(job -> {
                    String method = job.pausedMethod();
                    if (action.equals("delete") && job.declared()) {
                        throw new IllegalStateException("The application declares '" + item
                                + "', and would restore it. Pause it, or remove its annotation.");
                    } else if (action.equals("resume") && method != null && !method.equals(item)) {
                        throw new IllegalStateException(
                                "'" + item + "' is paused with its method. Resume " + method + " first.");
                    } else if (action.equals("run") && job.state().equals("PAUSED")) {
                        throw new IllegalStateException("'" + item + "' is paused. Resume it first.");
                    }
                });
    }

    /** Returns false if the item is gone. */
    private Mono<Boolean> change(JobApi jobs, String action, String item, String subject) {
        String path = switch (action) {
            case "retry", "discard" -> FailedTriggerList.PATH + "/" + Links.segment(item);
            case "cancel" -> JobApi.RUNNING + "/" + Links.segment(item) + "/cancel";
            case "delete" -> JobApi.pathOf(item);
            default -> JobApi.pathOf(item) + "/" + action;
        };
        return send(jobs, action, subject, path)
                .map(answer -> answer.path("found").asBoolean(true)
                        && answer.path("triggers").asInt(1) > 0);
    }

    private Mono<JsonNode> send(JobApi jobs, String action, String subject, String path) {
        HttpVerb method = action.equals("delete") || action.equals("discard") ? HttpVerb.DELETE : HttpVerb.POST;
        return api.send(jobs.viewer(), jobs.app(), method, path, null)
                // The path is encoded, so a name cannot forge a line of the log.
                .doOnNext(answer -> LOG.info(
                        "{} asked on the dashboard to {} {} of {}: {} {}",
                        jobs.viewer().name(),
                        action,
                        subject,
                        jobs.app(),
                        method,
                        path));
    }

    private static Object message(int changed, String text, String back) {
        return changed == 0 ? Message.unchanged(text, back) : new Message("Only " + changed + " changed", text, back);
    }
}
