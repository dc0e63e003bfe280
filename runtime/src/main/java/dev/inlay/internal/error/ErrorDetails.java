package dev.inlay.internal.error;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the details of errors. */
public final class ErrorDetails {

    private ErrorDetails() {}

    /**
     * All details of an error besides its code and text, with {@link ErrorDetail.Info} as the last. Empty for older
     * errors.
     *
     * @param facts values about the runtime, by the names in {@link ErrorCode.Reason#facts()}
     */
    public static List<ErrorDetail> of(InlayException error, Map<String, String> facts) {
        ErrorCode.Reason reason = error.code().reason();
        if (reason == null || error.details().stream().anyMatch(ErrorDetail.Info.class::isInstance)) {
            return error.details();
        }
        List<ErrorDetail> details = new ArrayList<>(error.details());
        details.add(new ErrorDetail.Info(reason.text(), select(reason.facts(), facts)));
        return details;
    }

    private static @Nullable Map<String, String> select(List<String> names, Map<String, String> facts) {
        if (names.isEmpty()) {
            return null;
        }
        Map<String, String> known = new LinkedHashMap<>();
        names.forEach(name -> known.put(name, facts.getOrDefault(name, "")));
        return known;
    }
}
