#!/bin/sh
#SBATCH --job-name=dlock-explore
#SBATCH --array=1-4
#SBATCH --cpus-per-task=2
#SBATCH --requeue
#SBATCH --output=explore-%a.log
#SBATCH --open-mode=append
# Usage: sbatch explore.sh FILE [FLAG...]. Change the 4 in --array and --shard together.
set -eu
results=results/$SLURM_ARRAY_TASK_ID
mkdir -p "$results"
exec dlock explore "$@" --jobs "$SLURM_CPUS_PER_TASK" --shard slurm/4 \
  --out "$results/part.json" --checkpoint "$results/checkpoint.json" --auto-resume
