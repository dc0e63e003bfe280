package dev.inlay.test.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.verify;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobStatus;
import dev.inlay.spring.test.TestTasks;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.test.AutoConfigureInlay;
import dev.inlay.test.TestTime;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Service;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A slice starts without the beans that its workflows, actors and tasks need. */
@Tag("slow")
@WebSlice
@AutoConfigureInlay
@TestPropertySource(properties = "inlay.pubsub.listeners.orders.concurrency=2")
class SliceBeanTests {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import(Orders.class)
    static class Application {}

    /** No bean of the slice. */
    interface OrderRepository {}

    interface PriceList {
        int priceOf(String product);
    }

    @Activities
    interface Shipping {
        @Activity(attempts = 1)
        void ship();
    }

    @Activities
    static class Prices {
        private final PriceList list;

        Prices(PriceList list) {
            this.list = list;
        }

        public int price() {
            return list.priceOf("tea");
        }
    }

    @Workflow
    static class Purchase {
        private final Prices prices;
        private final Warehouse warehouse;
        private final Shipping shipping;

        Purchase(Prices prices, Warehouse warehouse, Shipping shipping) {
            this.prices = prices;
            this.warehouse = warehouse;
            this.shipping = shipping;
        }

        @Run
        public int run(String step) {
            if (step.equals("reserve")) {
                warehouse.reserve();
            } else if (step.equals("ship")) {
                shipping.ship();
            }
            return prices.price();
        }
    }

    @Service
    @Activities
    static class Warehouse {
        Warehouse(OrderRepository orders) {}

        @Activity(attempts = 1)
        public void reserve() {}
    }

    @Actor("Auditor")
    interface Auditor {
        int count();
    }

    @Actor("Auditor")
    record AuditorActor(OrderRepository orders) {
        public int count() {
            return 0;
        }
    }

    interface Receipts {
        void send(int order);
    }

    @Service
    record MailedReceipts(OrderRepository orders) implements Receipts {
        @Durable
        @Override
        public void send(int order) {}
    }

    interface Invoices {
        void print(int order);
    }

    @Service
    record PdfInvoices(OrderRepository orders) implements Invoices {
        @Durable
        @Override
        public void print(int order) {}
    }

    @RestController
    record Orders(BlockingStateClient state, BlockingJobClient jobs) {

        @PostMapping("/orders")
        String place() {
            state.save("order", 7);
            jobs.enqueue(Invoices.class, invoices -> invoices.print(7));
            return jobs.enqueue(Receipts.class, receipts -> receipts.send(7));
        }
    }

    @MockitoBean
    BlockingStateClient state;

    @MockitoBean
    Invoices invoices;

    @MockitoBean
    PriceList list;

    @Autowired
    BlockingWorkflowClient workflows;

    @Test
    void aControllerUsesAMockedClientAndEnqueuesForAMockAndForAMissingBean(
            @Autowired MockMvc web,
            @Autowired BlockingJobClient jobs,
            @Autowired TestTime time,
            @Autowired TestTasks tasks)
            throws Exception {
        String receipt = web.perform(post("/orders"))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
        time.awaitIdle();

        verify(state).save("order", 7);
        tasks.assertEnqueued(Receipts.class, receipts -> receipts.send(7));
        verify(invoices).print(7);
        assertThat(jobs.runs("PdfInvoices.print", 5)).hasSize(1);
        assertThat(jobs.status(receipt))
                .extracting(JobStatus::method, JobStatus::state)
                .containsExactly("MailedReceipts.send", JobStatus.State.DUE);
    }

    @Test
    void anActivityRunsIfTheSliceHasItsDependencies() {
        assertThat(purchase("price")).isZero();

        verify(list).priceOf("tea");
    }

    @Test
    void onlyTheCallOfAnActivityOrAnActorFailsForAMissingBean(@Autowired ActorClient actors) {
        assertThatThrownBy(() -> purchase("reserve")).hasMessageContainingAll("OrderRepository", "@MockitoBean");
        assertThatThrownBy(() -> purchase("ship")).hasMessageContainingAll("Shipping", "@MockitoBean");
        assertThatThrownBy(() -> actors.proxy(Auditor.class, "1").count()).hasMessageContaining("OrderRepository");
    }

    private Integer purchase(String step) {
        workflows.start(Purchase.class, step, purchase -> purchase.run(step));
        return workflows.result(step, Integer.class);
    }
}
