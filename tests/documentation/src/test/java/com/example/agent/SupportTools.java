package com.example.agent;

import dev.inlay.workflow.ActivityContext;
import java.math.BigDecimal;
import org.springframework.ai.tool.annotation.Tool;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

@Component
class SupportTools {

    private final OrderSystem orders;

    SupportTools(OrderSystem orders) {
        this.orders = orders;
    }

    @Tool(description = "Returns the items, the price and the delivery status of an order")
    String findOrder(String orderId) {
        Assert.hasText(orderId, "orderId is missing");
        return orders.describe(orderId);
    }

    // For an Integer, Spring AI would cut off the fraction of 4.5.
    @Tool(description = "Pays money for an order back to the customer")
    void refund(String orderId, BigDecimal cents) {
        Assert.hasText(orderId, "orderId is missing");
        Assert.isTrue(cents != null && cents.signum() > 0, "cents must be a positive number");
        orders.refund(orderId, cents.intValueExact(), ActivityContext.current().idempotencyKey());
    }
}
