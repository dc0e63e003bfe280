package com.example.shop

import dev.inlay.workflow.Activities
import dev.inlay.workflow.Query
import dev.inlay.workflow.Run
import dev.inlay.workflow.Signal
import dev.inlay.workflow.Workflow
import dev.inlay.workflow.WorkflowContext
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking

@Activities
class Courier {

    fun pack(item: Item): String = "a box of ${item.name}"

    suspend fun weigh(item: Item, boxes: Int): Int {
        delay(1)
        return item.price * boxes
    }
}

/** Neither class is declared open. */
@Workflow
class Delivery(private val flow: WorkflowContext, private val courier: Courier) {

    private var address: String? = null

    @Run
    fun run(item: Item): String {
        val box = flow.async<String> { courier.pack(item) }
        val weight = runBlocking { courier.weigh(item, 2) }
        flow.await { address != null }
        return "${box.join()} of $weight to $address"
    }

    @Signal
    fun sendTo(place: String) {
        address = place
    }

    @Query
    fun address(): String = address ?: "nowhere"
}

@Workflow
class Weighing(private val flow: WorkflowContext, private val courier: Courier) {

    @Run
    fun run(item: Item): String {
        var box = "no box"
        val weight = flow.async<Int> { runBlocking { courier.weigh(item, 2) } * 10 }
        val packing = flow.async<Unit> {
            try {
                flow.uncancellable<Int> { weight.join() }
            } finally {
                box = courier.pack(item)
            }
        }
        packing.cancel()
        packing.join()
        return "$box of ${weight.join()}"
    }
}

@Activities
class Customs {

    internal fun stamp(item: Item): String = "stamped ${item.name}"
}

/** The compiler appends the name of the module to the names of internal functions. */
@Workflow
class Export(private val flow: WorkflowContext, private val customs: Customs) {

    private var releases = 0

    @Run
    fun run(item: Item): String {
        flow.await { releases == 3 }
        return customs.stamp(item)
    }

    @Signal
    internal fun release() {
        releases++
    }
}
