package dev.inlay.cli.application;

import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.FailedRequestException;

/** The routes for the jobs and failed triggers of one application. Thread-safe. */
public final class JobRoutes {

    public static final String JOBS = "v1.0-alpha1/jobs";
    public static final String FAILED = "v1.0-alpha1/failed-triggers";

    /** Instead of the id of a failed trigger. */
    public static final String ALL = "all";

    private static final String ROUTES =
            "jobs (expected: Inlay of this version, and API rules that allow /" + JOBS + " and /" + FAILED + ")";

    private final JsonApi api;

    public JobRoutes(ApiConnection connection, String appId) {
        this.api = new JsonApi(connection, appId, ROUTES);
    }

    public String appId() {
        return api.appId();
    }

    public JsonObject call(String verb, String path) throws FailedRequestException {
        return api.parse(api.send(verb, path, ""));
    }

    public static String job(String name) throws UsageException {
        return JOBS + "/" + segment("NAME", name);
    }

    /** The path of one failed trigger, or of {@link #ALL}. */
    public static String failed(String id) throws UsageException {
        return id.equals(ALL) ? FAILED : FAILED + "/" + segment("ID", id);
    }

    /**
     * The number of triggers that a request to {@link #failed} has changed. Refuses an id that none has.
     *
     * @param listCommand the command that shows the ids
     */
    public static long changedTriggers(JsonObject result, String id, String listCommand) throws RefusedException {
        long changed = result.number("triggers");
        if (changed == 0 && !id.equals(ALL)) {
            throw new RefusedException("No failed trigger has the id '" + Cells.printable(id)
                    + "' (expected: an id from " + listCommand + ")");
        }
        return changed;
    }

    private static String segment(String label, String text) throws UsageException {
        return ApiConnection.encode(JsonApi.segment(label, text));
    }
}
