/**
 * Durable workflows: sequential Java code that continues where it was after a crash or a deployment, and that can wait
 * for days.
 *
 * <p>A {@link dev.inlay.workflow.Workflow @Workflow} class decides what happens next, and
 * {@link dev.inlay.workflow.Activities @Activities} beans do the work, such as calling other services:
 *
 * <pre>{@code
 * @Workflow("Order")
 * class OrderWorkflow {
 *
 *     private final WorkflowContext flow;
 *     private final Payments payments;
 *     private boolean approved;
 *
 *     OrderWorkflow(WorkflowContext flow, Payments payments) {
 *         this.flow = flow;
 *         this.payments = payments;
 *     }
 *
 *     @Run
 *     public Receipt run(Order order) {
 *         flow.onFailure(() -> payments.refund(order));
 *         Receipt receipt = payments.charge(order);
 *         if (!flow.await(Duration.ofDays(3), () -> approved)) {
 *             throw new WorkflowFailure("nobody has approved the order");
 *         }
 *         return receipt;
 *     }
 *
 *     @Signal
 *     public void approve() {
 *         approved = true;
 *     }
 * }
 * }</pre>
 *
 * <p>The auto-configured {@link dev.inlay.workflow.WorkflowClient} starts workflows and sends them signals. Here,
 * {@code workflows} is its blocking variant:
 *
 * <pre>{@code
 * void place(Order order) {
 *     workflows.start(OrderWorkflow.class, order.id(), workflow -> workflow.run(order));
 * }
 *
 * void approve(String id) {
 *     workflows.signal(OrderWorkflow.class, id, OrderWorkflow::approve);
 * }
 * }</pre>
 *
 * <p>The guide is {@code docs/workflows.md}.
 */
@NullMarked
package dev.inlay.workflow;

import org.jspecify.annotations.NullMarked;
