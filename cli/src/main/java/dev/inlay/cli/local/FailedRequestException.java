package dev.inlay.cli.local;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request was not possible, or its response is an error. The message is for the user. */
public class FailedRequestException extends Exception {

    private static final long serialVersionUID = 1L;
    private static final Pattern ERROR_CODE = Pattern.compile("ERR_[A-Z_]+");

    public FailedRequestException(String message) {
        super(message);
    }

    /** Also names the command that explains the code of the error, if there is one. */
    public String messageWithHint() {
        String message = String.valueOf(getMessage());
        Matcher code = ERROR_CODE.matcher(message);
        return code.find() ? message + System.lineSeparator() + "    See: inlay explain " + code.group() : message;
    }
}
