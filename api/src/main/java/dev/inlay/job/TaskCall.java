package dev.inlay.job;

/**
 * Names the method and the arguments of a background task, as in {@code mails -> mails.send(id)}.
 *
 * @param <T> the type of the bean
 */
@FunctionalInterface
public interface TaskCall<T> {

    /**
     * Calls exactly one {@link Durable @Durable} method.
     *
     * @param bean a proxy that records the call instead of running it
     * @throws Exception so that the method may declare checked exceptions
     */
    void call(T bean) throws Exception;

    /**
     * Names the method and the arguments of the task for one item, as in {@code Mails::send}.
     *
     * @param <T> the type of the bean
     * @param <E> the type of the items
     */
    @FunctionalInterface
    interface ForEach<T, E> {

        /**
         * Calls exactly one {@link Durable @Durable} method.
         *
         * @param bean a proxy that records the call instead of running it
         * @param item the item of the task
         * @throws Exception so that the method may declare checked exceptions
         */
        void call(T bean, E item) throws Exception;
    }
}
