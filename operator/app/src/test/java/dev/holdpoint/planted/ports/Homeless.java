package dev.holdpoint.planted.ports;

/** Planted: libraries away from their home. */
public final class Homeless {
    public org.eclipse.jgit.lib.ObjectId id;
    public picocli.CommandLine line;
    public com.google.crypto.tink.Aead aead;
    public org.apache.sshd.client.SshClient ssh;
    public dev.cel.runtime.CelRuntime rules;
    public software.amazon.awssdk.services.kms.KmsClient kms;
    public io.fabric8.kubernetes.client.KubernetesClient kubernetes;
    public io.javaoperatorsdk.operator.Operator operator;
}
