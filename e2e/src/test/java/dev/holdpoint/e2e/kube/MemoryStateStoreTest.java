package dev.holdpoint.e2e.kube;

/** The fake keeps what the real custody keeps. */
class MemoryStateStoreTest implements StateStoreContract {
    @Override
    public Scene scene() {
        MemoryStateStore stateStore = new MemoryStateStore();
        stateStore.add("shop");
        return new Scene("shop", stateStore, "pod-uid", stateStore, stateStore);
    }
}
