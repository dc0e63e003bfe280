package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;

/** Why a workflow, one of its steps or an update has failed. */
record FailureView(String type, String message, String stackTrace) {

    /** @param details Dapr's {@code TaskFailureDetails}, or the reply to an update */
    static FailureView read(JsonNode details) {
        return new FailureView(
                Excerpts.ofName(details.path("errorType").asText()),
                Excerpts.ofPayload(details.path("errorMessage").asText()),
                Excerpts.ofPayload(details.path("stackTrace").asText()));
    }
}
