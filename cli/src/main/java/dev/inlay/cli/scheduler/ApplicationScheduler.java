package dev.inlay.cli.scheduler;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.inlay.cli.application.Cells;
import dev.inlay.cli.application.JsonApi;
import dev.inlay.cli.application.JsonObject;
import dev.inlay.cli.application.UsageException;
import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.FailedRequestException;
import dev.inlay.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;

/** The jobs and failed triggers of one application, through the routes of its dashboard. Those have no list of all reminders. */
record ApplicationScheduler(JsonApi api, Terminal terminal) implements Scheduler {

    static final String ROUTES = "jobs (expected: Inlay of this version)";

    private static final String JOBS = "v1.0-alpha1/jobs/";
    private static final String FAILED = "v1.0-alpha1/failed-triggers";

    /** The most that a runtime lists at a time. */
    private static final int PAGE_SIZE = 100;

    private static final int MAX_FAILED = 1000;

    /** The rows are sorted and aligned, so all are in memory. A name has at most 512 characters. */
    private static final int MAX_JOBS = 50_000;

    @Override
    public String scope(char quote) {
        return "application " + quote + api.appId() + quote;
    }

    @Override
    public List<ScheduledJob> jobs(String action, List<String> arguments) throws SchedulerException {
        if (action.equals("get")) {
            return find(arguments).stream().map(this::job).toList();
        } else if (!List.of("all", "app").containsAll(arguments)) {
            throw onlyJobs("--filter app");
        }
        return all().stream().map(this::job).toList();
    }

    @Override
    public List<FailedTrigger> failedTriggers() throws SchedulerException {
        JsonObject found = call("GET", FAILED + "?limit=" + MAX_FAILED);
        List<JsonObject> triggers = found.objects("triggers");
        if (found.number("total") > triggers.size()) {
            terminal.warning("Showing the newest " + triggers.size() + " of " + found.number("total"));
        }
        return triggers.stream().map(this::failedTrigger).toList();
    }

    @Override
    public long change(String action, List<String> arguments) throws SchedulerException {
        return switch (action) {
            case "retry-failed" -> changeFailed("POST", arguments);
            case "discard-failed" -> changeFailed("DELETE", arguments);
            // All are found before the first is deleted.
            case "delete" -> delete(find(arguments));
            default -> {
                if (!List.of("app", "app/" + api.appId()).containsAll(arguments)) {
                    throw onlyJobs("app or app/" + api.appId());
                }
                yield delete(all());
            }
        };
    }

    private List<JsonObject> all() throws SchedulerException {
        List<JsonObject> jobs = new ArrayList<>();
        String token = "";
        do {
            JsonObject page = search("limit=" + PAGE_SIZE + "&pageToken=" + ApiConnection.encode(token));
            jobs.addAll(page.objects("jobs"));
            token = page.text("nextPageToken");
            if (jobs.size() > MAX_JOBS) {
                throw new SchedulerException(
                        "There are more than " + MAX_JOBS + " jobs (expected: get or delete with names)");
            }
        } while (!token.isEmpty());
        return jobs;
    }

    private List<JsonObject> find(List<String> names) throws SchedulerException {
        List<JsonObject> jobs = new ArrayList<>();
        for (String name : names) {
            if (!name.startsWith(prefix())) {
                throw onlyJobs(prefix() + "NAME");
            }
            String own = name.substring(prefix().length());
            jobs.add(search("limit=1&prefix=" + ApiConnection.encode(own)).objects("jobs").stream()
                    .filter(job -> job.text("name").equals(own))
                    .findFirst()
                    .orElseThrow(() -> new SchedulerException("There is no job " + Cells.printable(name)
                            + " (expected: a name from inlay scheduler list)")));
        }
        return jobs;
    }

    private JsonObject search(String query) throws SchedulerException {
        return call("GET", JOBS + "-/search?kind=named&" + query);
    }

    private long delete(List<JsonObject> jobs) throws SchedulerException {
        for (JsonObject job : jobs) {
            call("DELETE", JOBS + segment("NAME", job.text("name")));
        }
        return jobs.size();
    }

    private long changeFailed(String verb, List<String> ids) throws SchedulerException {
        if (ids.contains("all")) {
            return call(verb, FAILED).number("triggers");
        }
        long changed = 0;
        for (String id : ids) {
            if (call(verb, FAILED + "/" + segment("ID", id)).number("triggers") == 0) {
                throw new SchedulerException("No failed trigger has the id '" + Cells.printable(id)
                        + "' (expected: an id from inlay scheduler failed). Changed before it: " + changed);
            }
            changed++;
        }
        return changed;
    }

    private ScheduledJob job(JsonObject job) {
        return new ScheduledJob(
                "",
                prefix() + Cells.printable(job.text("name")),
                null,
                null,
                Cells.printable(job.text("schedule")),
                "",
                "",
                job.has("repeats") ? Long.valueOf(job.number("repeats")) : null,
                null,
                job.time("nextTime").truncatedTo(SECONDS));
    }

    private FailedTrigger failedTrigger(JsonObject trigger) {
        String owner = trigger.has("actorType")
                ? "actor/" + trigger.text("actorType") + "/" + trigger.text("actorId") + "/"
                : prefix();
        return new FailedTrigger(
                "",
                Cells.printable(trigger.text("id")),
                Cells.printable(owner + trigger.text("name")),
                trigger.time("dueTime").truncatedTo(SECONDS),
                trigger.time("failedTime").truncatedTo(SECONDS),
                trigger.number("attempts"),
                trigger.text("reason"));
    }

    private String prefix() {
        return "app/" + api.appId() + "/";
    }

    private SchedulerException onlyJobs(String expected) {
        return new SchedulerException("--url reaches the jobs of " + api.appId()
                + ", and of its reminders only the failed triggers (expected: " + expected + ")");
    }

    private static String segment(String label, String text) throws SchedulerException {
        try {
            return ApiConnection.encode(JsonApi.segment(label, text));
        } catch (UsageException e) {
            throw new SchedulerException(Cells.printable(String.valueOf(e.getMessage())));
        }
    }

    private JsonObject call(String verb, String path) throws SchedulerException {
        try {
            return api.parse(api.send(verb, path, ""));
        } catch (FailedRequestException e) {
            throw new SchedulerException(e.messageWithHint());
        }
    }
}
