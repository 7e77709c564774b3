<script lang="ts">let a=1</script>
<p>{a}</p>
