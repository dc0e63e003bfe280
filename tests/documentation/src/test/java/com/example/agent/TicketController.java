package com.example.agent;

import com.example.agent.SupportAgent.Approval;
import com.example.agent.SupportAgent.Decision;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class TicketController {

    record Ticket(WorkflowStatus status, Approval approval, String answer) {}

    private final BlockingWorkflowClient workflows;

    TicketController(BlockingWorkflowClient workflows) {
        this.workflows = workflows;
    }

    @PutMapping("/tickets/{id}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void open(@PathVariable String id, @RequestBody String question) {
        workflows.start(
                SupportAgent.class, StartOptions.withId("ticket-" + id).unlessExists(), agent -> agent.run(question));
    }

    @GetMapping("/tickets/{id}")
    Ticket show(@PathVariable String id) {
        WorkflowInfo workflow = workflows.get("ticket-" + id);
        if (workflow == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such ticket");
        }
        WorkflowStatus status = workflow.status();
        return switch (status) {
            case RUNNING ->
                new Ticket(
                        status,
                        workflows.query(SupportAgent.class, workflow.id(), SupportAgent::pendingApproval),
                        null);
            case COMPLETED -> new Ticket(status, null, workflows.result(workflow.id(), String.class));
            default -> new Ticket(status, null, null);
        };
    }

    @PostMapping("/tickets/{id}/decision")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void decide(@PathVariable String id, @RequestBody Decision decision) {
        Approval approval = show(id).approval();
        if (approval == null || !approval.id().equals(decision.approvalId())) {
            throw new ResponseStatusException(HttpStatus.CONFLICT, "This approval is not pending");
        }
        workflows.signal(SupportAgent.class, "ticket-" + id, agent -> agent.decide(decision));
    }
}
