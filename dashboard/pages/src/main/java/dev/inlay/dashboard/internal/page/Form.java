package dev.inlay.dashboard.internal.page;

import reactor.core.publisher.Mono;

/**
 * A form that changes something.
 *
 * @param path where it is submitted to
 * @param page the template that is shown if the change fails
 */
record Form(String path, String page, Action action) {

    /** Changes something. */
    interface Action {

        /** @return the address to go on with, a string; if the change fails, the model of the page, which says why */
        Mono<Object> submit(PageParameters form);
    }
}
