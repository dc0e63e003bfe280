package dev.inlay.internal.workflow.search;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A token names the last row of a page, so it stays valid while workflows are started and purged. */
final class PageTokens {

    private PageTokens() {}

    static String of(Position last) {
        byte[] id = last.instanceId().getBytes(StandardCharsets.UTF_8);
        return last.micros() + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }

    /** @throws InlayException if it is no token */
    static Position parse(String token) {
        int dot = token.indexOf('.');
        String encoded = token.substring(dot + 1);
        if (token.matches("\\d{1,18}\\.[\\w-]{0,1024}") && encoded.length() % 4 != 1) {
            String id = new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
            if (WorkflowRow.isStorable(id)) {
                return new Position(Long.parseLong(token.substring(0, dot)), id);
            }
        }
        throw InlayException.of(
                CommonError.BAD_REQUEST, "pageToken is not valid (expected: the nextPageToken of the previous page)");
    }
}
