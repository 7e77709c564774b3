<!-- Marks a locked account. It is centered on the origin. -->
<script lang="ts"></script>

<rect x="-7" y="-1" width="14" height="11" rx="1.5" fill="var(--ink)" />
<path d="M-4.4 -1V-4.6a4.4 4.4 0 0 1 8.8 0V-1" fill="none" stroke="var(--ink)" stroke-width="2" />
