package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.viewer.Access;
import org.jspecify.annotations.Nullable;

/**
 * The model of the template {@code message}, which is shown instead of a page.
 *
 * @param back the page with the form that has failed
 */
record Message(String title, String text, @Nullable String back, Access.@Nullable LoginForm login) {

    Message(String title, String text) {
        this(title, text, null, null);
    }

    Message(String title, String text, String back) {
        this(title, text, back, null);
    }

    static Message notFound(Page.NotFoundException missing) {
        return new Message("Not found", String.valueOf(missing.getMessage()));
    }

    static Message refused(Access.RefusedException refused) {
        return new Message(refused.title(), String.valueOf(refused.getMessage()), null, refused.form());
    }

    static Message unchanged(String why, String back) {
        return new Message("Nothing has changed", why, back);
    }
}
