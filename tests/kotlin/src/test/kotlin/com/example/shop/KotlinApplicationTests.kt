package com.example.shop

import dev.inlay.InlayRuntime
import dev.inlay.actor.Actor
import dev.inlay.actor.ActorClient
import dev.inlay.actor.ActorContext
import dev.inlay.actor.ActorMethodException
import dev.inlay.actor.ActorState
import dev.inlay.actor.OnActivate
import dev.inlay.actor.Reminder
import dev.inlay.actor.Schedule
import dev.inlay.internal.contract.Contracts
import dev.inlay.job.Durable
import dev.inlay.job.Job
import dev.inlay.job.JobClient
import dev.inlay.job.JobOptions
import dev.inlay.protocol.internal.workflow.EventRaisedEvent
import dev.inlay.pubsub.PublishClient
import dev.inlay.pubsub.Topic
import dev.inlay.spring.data.EnableStateRepositories
import dev.inlay.workflow.WorkflowClient
import dev.inlay.internal.workflow.LazyWorkflows
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.ConcurrentHashMap
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.slf4j.MDC
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.annotation.Value
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.cache.annotation.CacheEvict
import org.springframework.cache.annotation.EnableCaching
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.context.ApplicationContext
import org.springframework.context.annotation.Bean
import org.springframework.dao.OptimisticLockingFailureException
import org.springframework.stereotype.Component

private val LIMIT = Duration.ofSeconds(60)

@SpringBootApplication
@EnableCaching
@EnableStateRepositories
class ShopApplication {

    @Bean
    fun caches() = ConcurrentMapCacheManager()
}

/** Has a constructor without parameters, so Jackson needs no module for Kotlin. */
data class Item(var name: String = "", var price: Int = 0)

@Component
class Journal {

    private val entries = ConcurrentHashMap<String, CompletableFuture<Any>>()

    fun entry(name: String): CompletableFuture<Any> = entries.computeIfAbsent(name) { CompletableFuture() }

    @Job("invoice")
    suspend fun invoice(item: Item) {
        delay(1)
        entry("job").complete(item)
    }

    @Durable
    suspend fun archive(items: List<Item>): Int {
        delay(1)
        entry("task").complete(items)
        return items.size
    }

    @Job("report")
    suspend fun report() {
        entry("job without data").complete(true)
    }

    @Topic(name = "orders", deadLetterTopic = "failed")
    suspend fun ordered(item: Item) {
        delay(1)
        check(item.price > 0)
        entry("event").complete(item)
    }

    @Topic(name = "failed")
    suspend fun failed(item: Item) {
        entry("dead letter").complete(item)
    }
}

/** Neither the class nor its methods are declared open, and `@CacheEvict` needs a proxy. */
@Actor("Cart")
class CartActor(private val total: ActorState<Int>, private val context: ActorContext) {

    @Autowired
    private lateinit var journal: Journal

    @Value("\${shop.currency}")
    private lateinit var currency: String

    private var isActive = false

    @OnActivate
    suspend fun activate() {
        delay(1)
        isActive = true
    }

    @CacheEvict("carts")
    fun label(): String = "$currency $isActive"

    suspend fun add(item: Item, count: Int): Int {
        val before = total.get().orElse(0)
        total.set(-1)
        delay(1)
        require(count > 0) { "the count is $count" }
        total.set(before + item.price * count)
        return total.get().get()
    }

    suspend fun items(): List<Item> = listOf(Item("tea", 3))

    suspend fun find(): Item? = null

    fun offers(): Flow<Item> = flow {
        delay(1)
        emit(Item("milk", 1))
    }

    suspend fun user(): String? = withContext(Dispatchers.Default) { MDC.get("user") }

    suspend fun crash() {
        delay(1)
        throw StackOverflowError()
    }

    suspend fun remind(item: Item) = context.createReminder("offer", Schedule.after(Duration.ofMillis(1)), item)

    @Reminder
    suspend fun offer(item: Item) {
        delay(1)
        journal.entry("reminder").complete(item)
    }
}

@Actor("Cart")
interface Cart {

    fun label(): String

    suspend fun add(item: Item, count: Int): Int

    suspend fun items(): List<Item>

    suspend fun find(): Item?

    fun offers(): Flow<Item>

    suspend fun user(): String?

    suspend fun crash()

    suspend fun remind(item: Item)
}

/** Actors, proxies, jobs and subscribers in Kotlin. */
@Tag("slow")
@SpringBootTest(properties = ["spring.application.name=shop", "shop.currency=EUR"])
class KotlinApplicationTests(@Autowired private val beans: ApplicationContext) {

    private val tea = Item("tea", 3)

    private fun cart(id: String) = beans.getBean(ActorClient::class.java).proxy(Cart::class.java, id)

    private fun <T> await(code: suspend CoroutineScope.() -> T): T = runBlocking { withTimeout(LIMIT.toMillis(), code) }

    private fun assertEntry(name: String, value: Any) {
        assertThat(beans.getBean(Journal::class.java).entry(name)).succeedsWithin(LIMIT).isEqualTo(value)
    }

    @Test
    fun `a repository gives a data class its id and version`() {
        val books = beans.getBean(Books::class.java)
        val first = books.save(Book(title = "Draft"))
        val second = books.save(first.copy(title = "Final"))

        assertThat(books.findByTitle("Final")).isEqualTo(second)
        assertThat(books.findByTitle("Draft")).isNull()
        assertThrows<OptimisticLockingFailureException> { books.save(first) }
    }

    @Test
    fun `kotlin-spring opens an actor, which is injected but is no bean`() {
        assertThat(cart("open").label()).isEqualTo("EUR true")
        assertThat(beans.getBeanNamesForType(CartActor::class.java)).isEmpty()
    }

    @Test
    fun `a workflow calls plain and suspending activities`() {
        val workflows = beans.getBean(WorkflowClient::class.java).blocking()
        workflows.start(Delivery::class.java, "tea") { it.run(tea) }
        assertThat(workflows.query(Delivery::class.java, "tea") { it.address() }).isEqualTo("nowhere")

        workflows.signal(Delivery::class.java, "tea") { it.sendTo("Oslo") }

        assertThat(workflows.result("tea", String::class.java)).isEqualTo("a box of tea of 6 to Oslo")
    }

    @Test
    fun `the names of activities and signals do not depend on the module`() {
        val runtime = beans.getBean(InlayRuntime::class.java)
        val workflows = beans.getBean(WorkflowClient::class.java).blocking()
        workflows.start(Export::class.java, "export") { it.run(tea) }

        workflows.signal(Export::class.java, "export") { it.release() }
        for (name in listOf("release", "release\$earlier_module")) {
            val event = EventRaisedEvent.newBuilder().setName(name).build()
            runtime.client(LazyWorkflows::class.java).engine().client().raise("export", event).block()
        }

        assertThat(workflows.result("export", String::class.java)).isEqualTo("stamped tea")
        assertThat(runtime.client(Contracts::class.java).entries().map { it.name() }).contains("Customs.stamp", "Export.release")
    }

    @Test
    fun `the function of a task computes, and its finally block survives a cancellation`() {
        val workflows = beans.getBean(WorkflowClient::class.java).blocking()
        workflows.start(Weighing::class.java, "weighing") { it.run(tea) }

        assertThat(workflows.result("weighing", String::class.java)).isEqualTo("a box of tea of 60")
    }

    @Test
    fun `a suspended call keeps its turn`() {
        val totals = await { List(5) { async { cart("turns").add(tea, 1) } }.awaitAll() }

        assertThat(totals).containsExactlyInAnyOrder(3, 6, 9, 12, 15)
    }

    @Test
    fun `results have their declared types`() {
        assertThat(await { cart("types").items() }).containsExactly(tea)
        assertThat(await { cart("types").find() }).isNull()
        assertThat(await { cart("types").offers().toList() }).containsExactly(Item("milk", 1))
    }

    @Test
    fun `a call that fails after a suspension changes nothing`() {
        val failure = assertThrows<ActorMethodException> { await { cart("failed").add(tea, 0) } }
        val crash = assertThrows<ActorMethodException> { await { cart("failed").crash() } }

        assertThat(failure.reason()).isEqualTo("the count is 0")
        assertThat(crash.errorCode()).isEqualTo("StackOverflowError")
        assertThat(await { cart("failed").add(tea, 1) }).isEqualTo(3)
    }

    @Test
    fun `a method has the context of its caller on each of its threads`() {
        val user = MDC.putCloseable("user", "ann").use { await { cart("context").user() } }

        assertThat(user).isEqualTo("ann")
        assertThat(await { cart("context").user() }).isNull()
    }

    @Test
    fun `reminders can suspend`() {
        assertThat(await { cart("reminded").remind(tea) }).isEqualTo(Unit)

        assertEntry("reminder", tea)
    }

    @Test
    fun `jobs can suspend`() {
        val jobs = beans.getBean(JobClient::class.java).blocking()

        jobs.schedule("invoice", JobOptions.after(Duration.ZERO), tea)
        jobs.schedule("report", JobOptions.after(Duration.ZERO))

        assertEntry("job", tea)
        assertEntry("job without data", true)
    }

    @Test
    fun `tasks can suspend`() {
        beans.getBean(JobClient::class.java).blocking().enqueue(Journal::class.java) { runBlocking { it.archive(listOf(tea)) } }

        assertEntry("task", listOf(tea))
    }

    @Test
    fun `subscribers can suspend, and fail afterwards`() {
        val events = beans.getBean(PublishClient::class.java).blocking()

        events.publish("pubsub", "orders", tea)
        events.publish("pubsub", "orders", Item("air", 0))

        assertEntry("event", tea)
        assertEntry("dead letter", Item("air", 0))
    }
}
