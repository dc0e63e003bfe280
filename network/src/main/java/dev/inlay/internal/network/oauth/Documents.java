package dev.inlay.internal.network.oauth;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.nio.charset.StandardCharsets;
import net.minidev.json.JSONObject;

/** Reads the responses of providers, whatever content type they declare. */
final class Documents {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private Documents() {}

    static JSONObject json(byte[] body) throws ParseException {
        return JSONObjectUtils.parse(text(body));
    }

    /** JSON, or a form from a few older providers. Empty if it is neither. */
    static JSONObject jsonOrForm(byte[] body) {
        String text = text(body);
        JSONObject members = new JSONObject();
        try {
            if (text.startsWith("{")) {
                return JSONObjectUtils.parse(text);
            }
            URLUtils.parseParameters(text).forEach((name, values) -> members.put(name, values.get(0)));
            return members;
        } catch (ParseException | IllegalArgumentException e) {
            return members;
        }
    }

    /** Nimbus rejects a document for any member that deviates from the standards, so it gets only those that are needed. */
    static JSONObject select(JSONObject document, String... names) {
        JSONObject selected = new JSONObject();
        for (String name : names) {
            Object value = document.get(name);
            if (value != null) {
                selected.put(name, value.toString());
            }
        }
        return selected;
    }

    private static String text(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        return (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).strip();
    }
}
